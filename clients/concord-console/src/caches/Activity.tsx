import type { Schemas } from "../api/client";
import { count, counted, visible } from "../ui/format";
import { Notice } from "../ui/Notice";
import { type Column, Table } from "../ui/Table";
import { Relative } from "../ui/Time";
import { type Cache, clock, type Counts, hitRate, meanLoad, total } from "./counts";
import { Plot } from "./Plot";

type Instance = Schemas["CacheInstance"];

/** `reported` marks the figures that only instances know. */
const FIGURES: { label: string; of: (counts: Counts) => string; reported?: true }[] = [
    { label: "Hit rate", of: hitRate },
    { label: "Hits", of: ({ hits = 0 }) => count(hits) },
    { label: "Misses", of: ({ misses = 0 }) => count(misses) },
    { label: "Loads", of: ({ loads = 0 }) => count(loads), reported: true },
    { label: "Time per load", of: meanLoad, reported: true },
    { label: "Expired", of: ({ expired = 0 }) => count(expired) },
    { label: "Evicted for room", of: ({ evicted = 0 }) => count(evicted) },
    { label: "Evicted by code", of: ({ removed = 0 }) => count(removed), reported: true },
    { label: "Clears by code", of: ({ clears = 0 }) => count(clears), reported: true },
];

const PERIODS: Column[] = ["In the last", ["minute", "number"], ["5 min", "number"], ["hour", "number"]];
const INSTANCES: Column[] = [
    "Instance",
    ["Mode", "optional"],
    ["Client", "optional"],
    ["Hit rate, 5 min", "number"],
    ["Evicted by code, 5 min", "number optional"],
    "Last contact",
];
const TABLES: Column[] = ["Followed table", ["Evicted values", "number"]];
const REMOVALS: Column[] = ["When", "What", "By", ["Entries in the cluster", "number optional"]];

/** Whether a cache works, who uses it, and who has removed its entries. */
export function Activity(cache: Cache) {
    const { lastMinute, recent, minutes = [], instances = [], removals = [], tables = [], fellAt } = cache;
    const isReported = cache.source === "instances";
    const periods = [lastMinute, recent, total(minutes)];
    const ranked = [...instances].sort(
        (a, b) => b.delays - a.delays || Number(a.state === "closed") - Number(b.state === "closed"),
    );
    return (
        <>
            {fellAt && (
                <Notice kind="warn">
                    The hit rate fell at <strong>{clock(fellAt)}</strong>, and has not recovered.
                </Notice>
            )}
            {!!recent.wrongHits && (
                <Notice kind="warn">
                    Verify has found {counted(recent.wrongHits, "wrong value")} in the last 5 minutes. The instances
                    below name the method.
                </Notice>
            )}
            {!!recent.notStored && (
                <Notice kind="warn">
                    {counted(recent.notStored, "loaded value")} could not be stored in the last 5 minutes.
                </Notice>
            )}
            {!isReported && (
                <Notice kind="info">
                    No instance reports on this cache; clients of earlier releases never do. Hits and misses are the
                    reads that the members answered.
                </Notice>
            )}
            <div class="activity">
                <Plot {...cache} />
                <section class="card">
                    <Table label="Counts" columns={PERIODS}>
                        {FIGURES.filter(({ reported }) => isReported || !reported).map(({ label, of }) => (
                            <tr key={label}>
                                <th scope="row">{label}</th>
                                {periods.map((counts, index) => (
                                    <td key={index} class="number">
                                        {of(counts)}
                                    </td>
                                ))}
                            </tr>
                        ))}
                    </Table>
                </section>
            </div>
            {tables.length > 0 && (
                <section class="card caches">
                    <Table label="Followed tables" columns={TABLES}>
                        {tables.map(({ name, evicted }, index) => (
                            <tr key={name}>
                                <th scope="row" class="wraps">
                                    {name === "*" ? "Any table: a procedure, a trigger or DDL" : visible(name)}{" "}
                                    {index === 0 && evicted > 0 && <span class="muted">(evicts most)</span>}
                                </th>
                                <td class="number">{count(evicted)}</td>
                            </tr>
                        ))}
                    </Table>
                </section>
            )}
            {instances.length > 0 && (
                <section class="card caches">
                    <Table label="Instances" columns={INSTANCES}>
                        {ranked.map((instance) => (
                            <InstanceRow key={instance.subject + instance.id} {...instance} />
                        ))}
                    </Table>
                </section>
            )}
            {removals.length > 0 && (
                <section class="card caches">
                    <header>
                        <h2>Evictions and clears</h2>
                    </header>
                    <Table label="Evictions and clears" columns={REMOVALS}>
                        {removals.map((removal, index) => (
                            <RemovalRow key={index} {...removal} />
                        ))}
                    </Table>
                </section>
            )}
        </>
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

function RemovalRow({ time, kind, tag, reason, by, entries, count: times }: Schemas["CacheRemoval"]) {
    return (
        <tr>
            <td class="nowrap">
                {clock(time)}
                <small>
                    <Relative at={time} />
                </small>
            </td>
            <td class="wraps">
                {{ key: "Evicted by key", tag: "Evicted by tag", clear: "Cleared" }[kind]}{" "}
                {tag && <code>{visible(tag)}</code>} {times > 1 && `${count(times)} times`}
                {reason && <small>{visible(reason)}</small>}
            </td>
            <td class="wraps">{visible(by)}</td>
            <td class="number optional">{count(entries)}</td>
        </tr>
    );
}
