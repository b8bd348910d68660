import type { Schemas } from "../api/client";
import { useStatus } from "../shell/health";
import { count, size } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Chart } from "./Chart";
import { type Observed, useCheckup } from "./checkup";
import { Findings } from "./Findings";
import { Members } from "./Members";
import "./overview.css";

/** The condition of the cluster. It needs permission to read everything. */
export function OverviewView() {
    const status = useStatus().data;
    const checkup = useCheckup();
    return (
        <>
            <h1>Overview</h1>
            <Loaded query={checkup}>{(observed) => <Findings observed={observed} outdated={checkup.isError} />}</Loaded>
            {status && <Figures status={status} />}
            {status && <Members status={status} checkup={checkup.data?.checkup} />}
            {checkup.data && <Charts observed={checkup.data} />}
        </>
    );
}

function Figures({ status }: { status: Schemas["Status"] }) {
    // A member that is listed while it is unreachable is a voter, even if it has lost its disk.
    const voters = status.members.filter((member) => member.voter || !member.reachable);
    return (
        <dl class="figures">
            <Figure title="Leader" value={status.leader ?? "None"} note={`term ${count(status.term)}`} />
            <Figure title="Voters reached" value={count(status.reachableVoters)} note={`of ${voters.length}`} />
            {status.entries !== undefined && (
                <Figure title="Entries" value={count(status.entries)} note={`in ${size(status.bytes ?? 0)}`} />
            )}
            <Figure title="Revision" value={count(status.revision)} />
        </dl>
    );
}

function Figure({ title, value, note }: { title: string; value: string; note?: string }) {
    return (
        <div class="card">
            <dt>{title}</dt>
            <dd>
                <strong>{value}</strong> {note}
            </dd>
        </div>
    );
}

function Charts({ observed }: { observed: Observed }) {
    return (
        <div class="charts">
            <Chart
                title="Requests"
                unit="/s"
                observed={observed}
                lines={[
                    { id: "reads", title: "Reads" },
                    { id: "writes", title: "Writes" },
                    { id: "batches", title: "Batches" },
                    { id: "errors", title: "Errors" },
                ]}
            />
            <Chart
                title="Latency"
                unit=" ms"
                observed={observed}
                lines={[
                    { id: "p50", title: "Median" },
                    { id: "p99", title: "99th percentile" },
                ]}
            />
        </div>
    );
}
