import { type Schemas, serverNow } from "../api/client";
import { count, duration, size } from "../ui/format";
import { type Column, Table } from "../ui/Table";
import { rounded } from "./Chart";

type Member = Schemas["Member"];
type Figures = Schemas["MemberCheckup"];
type Result = Schemas["Finding"]["result"];

const COLUMNS: Column[] = ["Member", "Role", ["Lag", "number"]];
const CHECKUP_COLUMNS: Column[] = ["Memory", "Disk", ["Sync p99", "number"], "Certificates"];

/** The members as the node sees them. A checkup adds their figures, and marks those that fail a check. */
export function Members({ status, checkup }: { status: Schemas["Status"]; checkup?: Schemas["Checkup"] }) {
    return (
        <section class="card members">
            <header>
                <h2 class="grow">Members</h2>
                <span class="muted">As {status.node} sees them</span>
            </header>
            <Table label="Members" columns={[...COLUMNS, ...(checkup ? CHECKUP_COLUMNS : []), "Version"]}>
                {status.members.map((member) => (
                    <Row key={member.id} member={member} leads={member.id === status.leader} checkup={checkup} />
                ))}
            </Table>
        </section>
    );
}

function Row({ member, leads, checkup }: { member: Member; leads: boolean; checkup?: Schemas["Checkup"] }) {
    const figures = checkup?.members.find(({ id }) => id === member.id);
    const verdict = (check: string) => {
        const has = (result: Result) =>
            checkup?.findings.some((one) => one.check === check && one.subject === member.id && one.result === result);
        return has("problem") ? "verdict problem" : has("warning") ? "verdict warning" : "";
    };
    return (
        <tr>
            <th scope="row">
                <strong>{member.id}</strong>
                <small>{member.address}</small>
            </th>
            <td>
                <Role member={member} leads={leads} />
            </td>
            <td class={`number ${verdict("lag")}`}>
                {member.lagEntries === undefined ? "–" : count(member.lagEntries)}
            </td>
            {checkup && !figures && (
                <td class="muted" colSpan={CHECKUP_COLUMNS.length}>
                    No answer
                </td>
            )}
            {figures && (
                <>
                    <td class={verdict("memory")}>
                        {size(figures.memoryBytes)} <span class="muted">of {size(figures.memoryBytesMax)}</span>
                        <Bar share={figures.memoryBytes / figures.memoryBytesMax} />
                    </td>
                    <td class={verdict("disk")}>
                        <Disk {...figures.disk} />
                    </td>
                    <td class={`number ${verdict("fsync")}`}>
                        {figures.syncP99Millis === undefined ? "–" : `${rounded(figures.syncP99Millis)} ms`}
                    </td>
                    <td class={verdict("certificate")}>
                        {figures.certificates.length === 0 && "–"}
                        {figures.certificates.map((certificate) => (
                            <Certificate key={certificate.port} {...certificate} />
                        ))}
                    </td>
                </>
            )}
            <td>
                {member.version ?? "–"}
                {member.uptimeMillis !== undefined && <small>up {duration(member.uptimeMillis)}</small>}
            </td>
        </tr>
    );
}

function Role({ member, leads }: { member: Member; leads: boolean }) {
    if (!member.reachable) return <span class="badge bad">unreachable</span>;
    if (leads) return <span class="badge info">leader</span>;
    return <span class={member.role === "follower" ? "badge" : "badge warn"}>{member.role ?? "joining"}</span>;
}

function Disk({ freeBytes, totalBytes }: Figures["disk"]) {
    if (freeBytes < 0 || totalBytes <= 0) return "–";
    return (
        <>
            {size(freeBytes)} free <span class="muted">of {size(totalBytes)}</span>
            <Bar share={1 - freeBytes / totalBytes} />
        </>
    );
}

/** Repeats the numbers beside it. */
function Bar({ share }: { share: number }) {
    return (
        <div class="bar">
            <div style={{ width: `${Math.min(1, share) * 100}%` }} />
        </div>
    );
}

function Certificate({ port, endsAt }: Figures["certificates"][number]) {
    const left = endsAt === undefined ? undefined : Date.parse(endsAt) - serverNow();
    return (
        <p title={endsAt}>
            <span class="muted">{port === "https" ? "HTTPS" : "Cluster"}</span>{" "}
            {left === undefined ? "unreadable" : left > 0 ? `${duration(left)} left` : "expired"}
        </p>
    );
}
