import { count, visible } from "../ui/format";
import { Empty } from "../ui/Notice";
import type { Column } from "../ui/Table";
import { Relative } from "../ui/Time";
import { Announced } from "./Announced";
import { Expiry } from "./Expiry";
import { type QueueKind, queues } from "./kinds";
import { NameList } from "./NameList";
import { useQueue } from "./queue";

// Each row sends a request of its own, because only the server decides who holds a lock.
const PAGE = 20;
const ROW_MILLIS = 3_000;

const empty = {
    locks: ["No lock is held", "bin/concord lock report -- sleep 60"],
    semaphores: ["No permit is held", "bin/concord lock exports --permits 3 -- sleep 60"],
    elections: ["No election has a candidate", "bin/concord elect scheduler --value node-7 -- sleep 60"],
} as const;

export function QueueList({ kind }: { kind: QueueKind }) {
    const { title, holder } = queues[kind];
    const columns: Column[] = [holder, ["Asked", "optional"], "Expires", ["Waiting", "number"]];
    return (
        <NameList
            kind={kind}
            title={title}
            pageLength={PAGE}
            columns={columns}
            cells={(name) => <Summary kind={kind} name={name} />}
            empty={
                <Empty title={empty[kind][0]}>
                    To see one here, run <code>{empty[kind][1]}</code>
                </Empty>
            }
        />
    );
}

function Summary({ kind, name }: { kind: QueueKind; name: string }) {
    const { data, error } = useQueue(kind, name, ROW_MILLIS);
    const first = data?.holders[0];
    if (!data || !first) {
        return (
            <td class="muted" colSpan={4}>
                {data ? "Free" : error?.message}
            </td>
        );
    }
    return (
        <>
            <td class="wraps">
                {first.owner} {data.holders.length > 1 && <span class="badge">+{count(data.holders.length - 1)}</span>}{" "}
                {first.shared && <span class="badge">shared</span>} <Announced election={name} place={first} />
                {first.instance && <div class="muted">{visible(first.instance)}</div>}
            </td>
            <td class="optional muted">
                <Relative at={first.since} />
            </td>
            <td>
                <Expiry {...first} readsLease />
            </td>
            <td class={data.waiting.length ? "number" : "number muted"}>{count(data.waiting.length)}</td>
        </>
    );
}
