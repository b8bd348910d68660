import { useState } from "preact/hooks";
import type { Schemas } from "../api/client";
import { contains } from "../lists/page";
import { count, counted, visible } from "../ui/format";
import { type Column, Table } from "../ui/Table";
import { Relative } from "../ui/Time";
import { hitRate } from "./counts";

type Instance = Schemas["CacheInstance"];

const ROWS = 20;
const INSTANCES: Column[] = [
    "Instance",
    ["Mode", "optional"],
    ["Client", "optional"],
    ["Hit rate, 5 min", "number"],
    ["Evicted by code, 5 min", "number optional"],
    "Last contact",
];

function urgency({ state, slow, problem }: Instance): number {
    if (state === "closed") return 0;
    if (slow) return 3;
    return problem || state === "silent" ? 2 : 1;
}

/** The instances of a cache, those with trouble first. A fleet shows only its first rows, and gets a search. */
export function Instances({ all }: { all: Instance[] }) {
    const [filter, setFilter] = useState("");
    const [rows, setRows] = useState(ROWS);
    const found = all
        .filter(({ name }) => contains(name, filter))
        .sort(
            (a, b) =>
                b.delays - a.delays || urgency(b) - urgency(a) || (b.recent?.clears ?? 0) - (a.recent?.clears ?? 0),
        );
    return (
        <section class="card caches">
            {(all.length > ROWS || filter) && (
                <header>
                    <h2 class="grow">
                        {counted(found.length, "instance")},{" "}
                        {count(found.filter(({ state }) => state === "active").length)} active
                    </h2>
                    <input
                        type="search"
                        aria-label="Find an instance"
                        placeholder="Find an instance"
                        value={filter}
                        onInput={(event) => setFilter(event.currentTarget.value)}
                    />
                </header>
            )}
            <Table label="Instances" columns={INSTANCES}>
                {found.slice(0, rows).map((instance) => (
                    <InstanceRow key={instance.subject + instance.id} {...instance} />
                ))}
            </Table>
            {found.length > rows && (
                <footer>
                    <span class="muted grow">Instances with trouble come first.</span>
                    <button onClick={() => setRows(2 * rows)}>Show more</button>
                </footer>
            )}
        </section>
    );
}

function InstanceRow({
    name,
    subject,
    mode,
    version,
    state,
    delays,
    slow,
    confirmMillis,
    problem,
    recent,
    localEntries,
    lastContact,
}: Instance) {
    const clears = !!recent?.clears && <small>{counted(recent.clears, "clear")}</small>;
    return (
        <tr>
            <th scope="row">
                <div class="badges">
                    <bdi>{visible(name)}</bdi>
                    {delays > 0 && (
                        <span class="badge warn" title="In the last 10 minutes">
                            delayed writers {count(delays)}×
                        </span>
                    )}
                    {slow && (
                        <span class="badge warn">each eviction waits {count(confirmMillis ?? 0)}&nbsp;ms for it</span>
                    )}
                </div>
                <small>as {visible(subject)}</small>
                <div class="narrow">
                    <small>
                        {mode}, {version ?? "earlier release"}
                    </small>
                    {clears}
                </div>
                {problem && <small class="problem">{visible(problem)}</small>}
            </th>
            <td class="optional">
                {mode}
                {!!localEntries && <small>{counted(localEntries, "value")}</small>}
            </td>
            <td class="optional">{version ?? "earlier release"}</td>
            <td class="number">{hitRate(recent)}</td>
            <td class="number optional">
                {recent ? counted(recent.removed ?? 0, "key") : "–"}
                {clears}
            </td>
            <td>
                {lastContact ? <Relative at={lastContact} /> : "–"}{" "}
                {state !== "active" && <span class={state === "silent" ? "badge warn" : "badge"}>{state}</span>}
            </td>
        </tr>
    );
}
