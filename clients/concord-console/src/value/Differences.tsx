import { useMemo, useState } from "preact/hooks";
import type { Schemas } from "../api/client";
import { isSession } from "../ui/Concealed";
import { count } from "../ui/format";
import { Comparison } from "./Comparison";
import { contentOf } from "./content";

type Difference = Schemas["Difference"];

const PAGE = 50;
const OPEN_MAX = 3;

const colors = { created: "ok", updated: "info", deleted: "bad", expired: "" };

export function Kind({ kind }: { kind: Schemas["ChangeKind"] }) {
    return <span class={`badge ${colors[kind]}`}>{kind}</span>;
}

export function summaryOf({ created, updated, deleted, unchanged }: Schemas["Edited"]): string {
    return `${count(created)} created, ${count(updated)} updated, ${count(deleted)} deleted, ${count(unchanged)} unchanged`;
}

/** Lists changed entries. Each one opens to its diff. */
export function Differences({ differences }: { differences: Difference[] }) {
    const [shown, setShown] = useState(PAGE);
    return (
        <div class="differences">
            {differences.slice(0, shown).map((difference) => (
                <Item
                    key={JSON.stringify([difference.namespace, difference.key])}
                    difference={difference}
                    opened={differences.length <= OPEN_MAX}
                />
            ))}
            {differences.length > shown && (
                <button type="button" class="quiet" onClick={() => setShown(shown + PAGE)}>
                    Show more of {count(differences.length)}
                </button>
            )}
        </div>
    );
}

function Item({ difference, opened }: { difference: Difference; opened: boolean }) {
    const [open, setOpen] = useState(opened && !isSession(difference.key));
    return (
        <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
            <summary>
                <Kind kind={difference.kind} />{" "}
                {isSession(difference.key) && !open ? "A session" : <code>{difference.key}</code>}
            </summary>
            {open && <Versions {...difference} name={difference.key} />}
        </details>
    );
}

function Versions({ name, before, after }: Pick<Difference, "before" | "after"> & { name: string }) {
    const contents = useMemo(
        () => ({ before: before && contentOf(before), after: after && contentOf(after) }),
        [before, after],
    );
    return <Comparison name={name} {...contents} />;
}
