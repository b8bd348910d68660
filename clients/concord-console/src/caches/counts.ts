import type { Schemas } from "../api/client";
import { count } from "../ui/format";

export type Cache = Schemas["Cache"];
export type Counts = Schemas["CacheCounts"];

const timeOfDay = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });

export const clock = (at?: string) => (at ? timeOfDay.format(new Date(at)) : "");

/** Rounds down, so that 100 % means no miss. */
export function hitRate({ hits = 0, misses = 0 }: Counts = {}): string {
    return hits + misses > 0 ? `${(Math.floor((1000 * hits) / (hits + misses)) / 10).toFixed(1)}\u00a0%` : "–";
}

export function meanLoad({ loads, loadMillis = 0 }: Counts): string {
    if (!loads) return "–";
    return `${loadMillis < loads ? "<\u00a01" : count(Math.round(loadMillis / loads))}\u00a0ms`;
}

export function total(minutes: Counts[]): Counts {
    const names = [
        "hits",
        "misses",
        "loads",
        "loadMillis",
        "notStored",
        "expired",
        "evicted",
        "removed",
        "clears",
    ] as const;
    return Object.fromEntries(
        names.map((name) => [name, minutes.reduce((sum, minute) => sum + (minute[name] ?? 0), 0)]),
    );
}
