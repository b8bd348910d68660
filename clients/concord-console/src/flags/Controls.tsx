import { useState } from "preact/hooks";
import { counted, visible } from "../ui/format";
import { type Change, type Flag, isValid, percentOf, switchOf } from "./flag";

interface Props {
    flag: Flag;
    /** Missing if the user may not change the flag. */
    onChange?: (change: Change) => void;
}

/** The switch of a flag, or only its position. It moves when the change is saved. */
export function FlagSwitch({ flag, onChange }: Props) {
    if (!isValid(flag)) {
        return flag.state === "INVALID" ? <span class="badge bad">Invalid</span> : <span class="badge">Unchecked</span>;
    }
    const { isOn, label, change } = switchOf(flag);
    if (!onChange) return <span class={isOn ? "badge ok" : "badge"}>{label}</span>;
    return (
        <button
            class="flag-switch"
            role="switch"
            aria-checked={isOn}
            aria-label={`${flag.name}: ${label}`}
            onClick={() => onChange(change)}
        >
            {label}
        </button>
    );
}

interface PercentageProps extends Required<Props> {
    variant: string;
    withSlider?: boolean;
}

/** The share of the users that get a variant. */
export function Percentage({ flag, variant, withSlider, onChange }: PercentageProps) {
    const stored = String(percentOf(flag, variant));
    const [draft, setDraft] = useState<{ over: string; text: string }>();
    const text = draft?.over === stored ? draft.text : stored;
    const input = {
        min: 0,
        max: 100,
        value: text,
        onInput: (event: { currentTarget: HTMLInputElement }) =>
            setDraft({ over: stored, text: event.currentTarget.value }),
    };
    const label = `percentage of ${variant} in ${flag.name}`;

    function submit(event: Event) {
        event.preventDefault();
        if (text !== stored) onChange({ variant, percent: Number(text) });
        setDraft(undefined);
    }

    return (
        <form class="flag-percentage" onSubmit={submit}>
            {withSlider && <input {...input} type="range" aria-label={`Slider for the ${label}`} />}
            <input {...input} type="number" required step={text === stored ? "any" : 1} aria-label={`The ${label}`} />
            <span class="muted">%</span>
            <button aria-label={`Set the ${label}`} aria-disabled={text === stored}>
                Set
            </button>
        </form>
    );
}

/** Says in one line which variants the users get. */
export function Summary({ flag }: { flag: Flag }) {
    const { state, split, defaultVariant, mistakes } = flag;
    if (!isValid(flag)) return <bdi class="muted flag-note">{mistakes[0]?.message}</bdi>;

    function words() {
        if (state === "ENABLED" && split) {
            return split.map(({ variant, percent }) => `${visible(variant)} ${percent}\u00a0%`).join(", ");
        }
        if (state === "ENABLED" && flag.hasOwnRules) return "Chosen by rules";
        return state === "ENABLED" && defaultVariant !== undefined
            ? `${visible(defaultVariant)} for all`
            : "The default in the code";
    }

    return (
        <span class="row">
            <bdi class="flag-note">{words()}</bdi>
            {mistakes.length > 0 && <span class="badge warn">{counted(mistakes.length, "mistake")}</span>}
        </span>
    );
}
