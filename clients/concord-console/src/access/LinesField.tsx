import { Field } from "../ui/Field";

interface Props {
    label: string;
    hint: string;
    value: string;
    onInput: (value: string) => void;
}

/** A field for several names, one in each line. A name can contain commas, as those of LDAP do. */
export function LinesField({ label, hint, value, onInput }: Props) {
    return (
        <Field label={label} hint={hint}>
            <textarea
                class="mono lines"
                rows={2}
                autocapitalize="off"
                spellcheck={false}
                value={value}
                onInput={(event) => onInput(event.currentTarget.value)}
            />
        </Field>
    );
}
