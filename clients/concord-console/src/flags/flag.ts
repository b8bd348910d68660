import { api, body, type Schemas } from "../api/client";
import { href } from "../ui/route";

export type Flag = Schemas["Flag"];
export type Change = Schemas["FlagChange"];

export const DEFAULT_PREFIX = "flags/";
export const SHARED_RULES = "$evaluators";

/** Returns an address of the view. */
export function flagsAt(prefix: string, parameters: Record<string, string | undefined> = {}): string {
    return href("flags", { prefix: prefix === DEFAULT_PREFIX ? undefined : prefix, ...parameters });
}

export function definition(prefix: string, flag: string, signal?: AbortSignal): Promise<Flag> {
    return body(api.GET("/v1/flags/definition", { params: { query: { prefix, flag } }, signal }));
}

/** Lets the server change or check a text. The console never reads or writes the JSON of a flag by itself. */
export function preview(prefix: string, flag: string, change: Change, signal?: AbortSignal): Promise<Flag> {
    return body(api.POST("/v1/flags/preview", { params: { query: { prefix, flag } }, body: change, signal }));
}

export const isValid = (flag: Flag) => flag.state === "ENABLED" || flag.state === "DISABLED";

/** Returns the names of the variants of a flag that has only the values true and false. */
export function onAndOff({ variants }: Flag): { on: string; off: string } | undefined {
    const [on, off] = ["true", "false"].map((wanted) => variants.find(({ value }) => value === wanted)?.name);
    return variants.length === 2 && on !== undefined && off !== undefined ? { on, off } : undefined;
}

/** Returns the share of a variant in a flag without rules of its own. */
export function percentOf({ split, defaultVariant }: Flag, variant: string): number {
    if (split) return split.find((share) => share.variant === variant)?.percent ?? 0;
    return defaultVariant === variant ? 100 : 0;
}

/** Returns the variant that a percentage is about, if only one can be meant. */
export function rolledOut(flag: Flag): string | undefined {
    const names = flag.split?.map(({ variant }) => variant) ?? flag.variants.map(({ name }) => name);
    const [only, ...others] = names.filter((name) => name !== flag.defaultVariant);
    return onAndOff(flag)?.on ?? (others.length === 0 ? only : undefined);
}

export interface Switch {
    isOn: boolean;
    label: string;
    /** The change that a click makes. */
    change: Change;
}

/**
 * Returns what the switch of a valid flag shows and does. For an on/off flag it gives all users one of the two variants:
 * disabling would give each application its own default, which may be true. Other flags have no variant that means
 * "off", or have rules that must stay, so their switch changes the state.
 */
export function switchOf(flag: Flag): Switch {
    const variants = flag.hasOwnRules ? undefined : onAndOff(flag);
    if (flag.state === "DISABLED") {
        return { isOn: false, label: "Disabled", change: { state: "ENABLED", variant: variants?.on } };
    }
    if (!variants || flag.defaultVariant === undefined) {
        return { isOn: true, label: "Enabled", change: { state: "DISABLED" } };
    }
    const percent = percentOf(flag, variants.on);
    const isOn = percent > 0 || flag.defaultVariant === variants.on;
    // Callers without a targeting key get the default variant, whatever the percentage is.
    const isForAll = percent === 100 && flag.defaultVariant === variants.on;
    const label = isForAll ? "On" : isOn ? `${percent} % on` : "Off";
    return { isOn, label, change: { variant: isOn ? variants.off : variants.on } };
}
