import { useQuery } from "@tanstack/preact-query";
import { DEFAULT_NAMESPACE, read } from "../api/entries";
import { once } from "../api/live";
import { Dialog } from "../ui/Dialog";
import { Notice } from "../ui/Notice";
import { contentOf } from "../value/content";
import { SaveDialog } from "../value/SaveDialog";
import { type Change, preview } from "./flag";
import { Mistakes, Variant } from "./Rules";

/** Reads the entry of a flag, as the base of a change. */
export async function readText(key: string) {
    const base = await read(DEFAULT_NAMESPACE, key, "whole");
    if (!base) throw new Error("The flag no longer exists.");
    const content = contentOf(base);
    if (typeof content.value !== "string") throw new Error("The flag is not text in UTF-8. Open its entry to mend it.");
    return { base, content, text: content.value };
}

interface Props {
    prefix: string;
    name: string;
    change: Change;
    onClose: () => void;
}

/** Gets the changed text from the server, and saves it like any other entry. */
export function SaveChange({ prefix, name, change, onClose }: Props) {
    const { data, error } = useQuery({
        queryKey: ["flag change", prefix, name, change],
        queryFn: async ({ signal }) => {
            const stored = await readText(prefix + name);
            return { ...stored, after: await preview(prefix, name, { ...change, text: stored.text }, signal) };
        },
        ...once,
    });
    if (data) {
        return (
            <SaveDialog
                namespace={DEFAULT_NAMESPACE}
                name={prefix + name}
                base={data.base}
                content={{ ...data.content, value: data.after.text ?? data.text }}
                onClose={onClose}
            >
                <Effect change={change} />
                <Mistakes flag={data.after} />
            </SaveDialog>
        );
    }
    return (
        error && (
            <Dialog title="The flag cannot be changed" onClose={onClose}>
                <Notice kind="bad">{error.message}</Notice>
                <div class="row end">
                    <button onClick={onClose}>Close</button>
                </div>
            </Dialog>
        )
    );
}

function Effect({ change: { state, variant, percent } }: { change: Change }) {
    if (state === "DISABLED") {
        return (
            <Notice kind="warn">
                <strong>Disabled is not the same as off.</strong> Each application will use the default in its own code,
                which may turn the feature on. The rules are kept.
            </Notice>
        );
    }
    if (variant === undefined) return <p>The variants and rules of this flag will apply again.</p>;
    return percent === undefined ? (
        <p>
            All users will get <Variant name={variant} />
        </p>
    ) : (
        <p>
            <strong>{percent} %</strong> of the users will get <Variant name={variant} />
            <br />
            <span class="muted">Users keep their variant when its percentage rises.</span>
        </p>
    );
}
