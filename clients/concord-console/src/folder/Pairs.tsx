import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Entry } from "../api/client";
import { CopyChosen } from "../entries/CopyDialogs";
import { usePermissions } from "../session/permissions";
import { hasSecret, looksSecret } from "../ui/Concealed";
import { Checkbox } from "../ui/Field";
import { count, counted, entries, size, visible } from "../ui/format";
import { Empty } from "../ui/Notice";
import { Table } from "../ui/Table";
import { Comparison } from "../value/Comparison";
import { type Content, contentOf } from "../value/content";
import type { Folder, Pair } from "./compare";

const PAGE = 100;
const CHARACTERS_MAX = 120;

const colors = { same: "", differs: "warn", "only here": "ok", "only there": "info" };

/** The result of a comparison, in which the user chooses the entries to copy. */
export function Pairs({ here, there, pairs }: { here: Folder; there: Folder; pairs: Pair[] }) {
    const user = usePermissions();
    const [names, setNames] = useState<ReadonlySet<string>>(new Set());
    const [withEqual, setWithEqual] = useState(false);
    const [shown, setShown] = useState(PAGE);
    const [copying, setCopying] = useState<Entry[]>();
    const titleOf = ({ namespace, prefix }: Folder) =>
        visible(here.namespace === there.namespace ? prefix || namespace : `${namespace} › ${prefix}`);
    const different = pairs.filter(({ state }) => state !== "same");
    const rows = withEqual ? pairs : different;
    // The copy of an entry with a lease would outlive that lease.
    const offered = new Set(
        different
            .filter(
                ({ name, source }) =>
                    source &&
                    source.lease === undefined &&
                    user.may("write", there.namespace, { key: there.prefix + name }),
            )
            .map(({ name }) => name),
    );
    const chosen = different.flatMap(({ name, source }) =>
        source && names.has(name) && offered.has(name) ? { ...source, key: there.prefix + name } : [],
    );

    function toggle(name: string) {
        const next = new Set(names);
        if (!next.delete(name)) next.add(name);
        setNames(next);
    }

    return (
        <>
            {rows.length === 0 ? (
                <Empty title="The folders have the same contents" />
            ) : (
                <div class="pairs">
                    <Table
                        label="Comparison"
                        columns={["Name", `Here: ${titleOf(here)}`, `There: ${titleOf(there)}`, ["State", "hidden"]]}
                    >
                        {rows.slice(0, shown).map((pair) => (
                            <PairRow key={pair.name} {...pair}>
                                <input
                                    type="checkbox"
                                    disabled={!offered.has(pair.name)}
                                    checked={names.has(pair.name)}
                                    onChange={() => toggle(pair.name)}
                                />
                            </PairRow>
                        ))}
                    </Table>
                </div>
            )}
            <footer class="choice-bar">
                {offered.size > 0 && (
                    <Checkbox
                        label="Choose all"
                        checked={chosen.length === offered.size}
                        onChange={(all) => setNames(all ? offered : new Set())}
                    />
                )}
                <Checkbox
                    label={`Show ${count(pairs.length - different.length)} equal`}
                    checked={withEqual}
                    onChange={setWithEqual}
                />
                <span class="muted grow">{counted(different.length, "difference")}</span>
                {rows.length > shown && (
                    <button class="quiet" onClick={() => setShown(shown + PAGE)}>
                        Show more
                    </button>
                )}
                {offered.size > 0 && (
                    <button class="primary" disabled={chosen.length === 0} onClick={() => setCopying(chosen)}>
                        Copy {entries(chosen.length)} there
                    </button>
                )}
            </footer>
            {copying && (
                <CopyChosen
                    namespace={there.namespace}
                    folder={titleOf(there)}
                    chosen={copying}
                    onClose={() => setCopying(undefined)}
                    onDone={() => setNames(new Set())}
                />
            )}
        </>
    );
}

function brief(content: Content | undefined, secret: boolean) {
    const note = (text: string) => <span class="muted">{text}</span>;
    if (!content) return note("missing");
    if (secret) return note("hidden");
    const { value } = content;
    if (typeof value !== "string") return note(`Bytes, ${size(value.length)}`);
    if (value.includes("\n")) return note(counted(value.trimEnd().split("\n").length, "line"));
    if (!value || hasSecret(value)) return note(value ? "hidden" : "empty");
    return <code>{visible(value.length > CHARACTERS_MAX ? `${value.slice(0, CHARACTERS_MAX)}…` : value)}</code>;
}

function PairRow({ name, source, target, state, children }: Pair & { children: ComponentChildren }) {
    const [open, setOpen] = useState(false);
    const [after, before] = useMemo(() => [source, target].map((entry) => entry && contentOf(entry)), [source, target]);
    const secret = [source, target].some((entry) => entry && looksSecret(`${entry.namespace ?? ""}/${entry.key}`));
    return (
        <>
            <tr>
                <th scope="row">
                    <label>
                        {children} <code>{visible(name) || "/"}</code>
                    </label>
                    {source?.lease !== undefined && <span class="badge">has a lease</span>}
                </th>
                <td>{brief(after, secret)}</td>
                <td>{brief(before, secret)}</td>
                <td class="number">
                    <span class={`badge ${colors[state]}`}>{state}</span>{" "}
                    <button
                        class="quiet"
                        aria-label={`Show ${name}`}
                        aria-expanded={open}
                        onClick={() => setOpen(!open)}
                    >
                        {open ? "Hide" : "Show"}
                    </button>
                </td>
            </tr>
            {open && (
                <tr>
                    <td colSpan={4}>
                        <Comparison
                            name={name}
                            before={state === "differs" ? before : undefined}
                            after={after ?? before}
                            revealed
                        />
                    </td>
                </tr>
            )}
        </>
    );
}
