import { cloneElement, type ComponentChildren, type VNode } from "preact";
import { useId } from "preact/hooks";

/** A control with its label. */
export function Field({ label, hint, children }: { label: string; hint?: ComponentChildren; children: VNode }) {
    const id = useId();
    return (
        <div class="field">
            <label>
                <span>{label}</span>
                {hint ? cloneElement(children, { "aria-describedby": id }) : children}
            </label>
            {hint && <small id={id}>{hint}</small>}
        </div>
    );
}

interface TextProps {
    label: string;
    value: string;
    onInput: (value: string) => void;
    hint?: ComponentChildren;
    placeholder?: string;
    required?: boolean;
    autofocus?: boolean;
    readOnly?: boolean;
}

/** A field for a key or a name, which the browser must not correct. */
export function TextField({ label, hint, onInput, ...input }: TextProps) {
    return (
        <Field label={label} hint={hint}>
            <input
                {...input}
                class="mono"
                autocomplete="off"
                autocapitalize="off"
                spellcheck={false}
                onInput={(event) => onInput(event.currentTarget.value)}
            />
        </Field>
    );
}

export function Checkbox({
    label,
    checked,
    onChange,
}: {
    label: string;
    checked: boolean;
    onChange: (checked: boolean) => void;
}) {
    return (
        <label class="row">
            <input type="checkbox" checked={checked} onChange={(event) => onChange(event.currentTarget.checked)} />{" "}
            {label}
        </label>
    );
}
