import { CircleAlert, CircleCheck, TriangleAlert } from "lucide-preact";
import type { Schemas } from "../api/client";
import { counted } from "../ui/format";
import { Table } from "../ui/Table";
import type { Observed } from "./checkup";

type Finding = Schemas["Finding"];

const TITLES: Record<string, string> = {
    "round-trip": "Round trip",
    port: "Cluster port",
    fsync: "Disk sync",
    "provider-keys": "Provider keys",
    "open-liberty": "Open Liberty",
};
const ICONS = { ok: CircleCheck, warning: TriangleAlert, problem: CircleAlert };

/** A command in advice stands in single quotes. An apostrophe follows a letter. */
const COMMAND = /(?<!\w)'([^']+)'/;

const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
const titleOf = (check: string) => TITLES[check] ?? capitalized(check);
const subjectOf = ({ subject, peer }: Finding) => (peer ? `${subject} to ${peer}` : subject);

/** The problems and warnings with what to do, and on request the checks that passed. */
export function Findings({ observed: { at, checkup }, outdated }: { observed: Observed; outdated: boolean }) {
    const having = (result: Finding["result"]) => checkup.findings.filter((finding) => finding.result === result);
    const problems = grouped(having("problem"), ({ check, advice }) => `${check} ${advice ?? ""}`);
    const warnings = grouped(having("warning"), ({ check, advice }) => `${check} ${advice ?? ""}`);
    const passed = grouped(checkup.findings, ({ check }) => check).filter((group) =>
        group.every(({ result }) => result === "ok"),
    );
    const summary = [
        problems.length > 0 && counted(problems.length, "problem"),
        warnings.length > 0 && counted(warnings.length, "warning"),
    ].filter(Boolean);
    return (
        <section class="card findings" aria-label="Checks">
            <header>
                {summary.length === 0 && !outdated && <Icon result="ok" />}
                <h2 class="grow" aria-live="polite">
                    {summary.join(", ") || "No problems found"}
                </h2>
                {outdated && <span class="badge warn">Last checked at {new Date(at).toLocaleTimeString()}</span>}
            </header>
            {summary.length > 0 && (
                <ul>
                    {[...problems, ...warnings].map((group) => (
                        <Trouble
                            key={`${group[0].check} ${subjectOf(group[0])} ${group[0].advice ?? ""}`}
                            group={group}
                        />
                    ))}
                </ul>
            )}
            <details>
                <summary>{counted(passed.length, "check")} passed</summary>
                <Table label="Checks that passed" columns={["Check", "Measured"]}>
                    {passed.map((group) => (
                        <tr key={group[0].check}>
                            <th scope="row" class="nowrap">
                                {titleOf(group[0].check)}
                            </th>
                            <td>
                                <Measured group={group} />
                            </td>
                        </tr>
                    ))}
                </Table>
            </details>
        </section>
    );
}

type Group = [Finding, ...Finding[]];

function grouped(findings: Finding[], keyOf: (finding: Finding) => string): Group[] {
    const groups = new Map<string, Group>();
    for (const finding of findings) {
        const group = groups.get(keyOf(finding));
        if (group) group.push(finding);
        else groups.set(keyOf(finding), [finding]);
    }
    return [...groups.values()];
}

function Icon({ result }: { result: Finding["result"] }) {
    const Shape = ICONS[result];
    return <Shape class={`verdict ${result}`} />;
}

/** Findings of one check that have the same advice. */
function Trouble({ group }: { group: Group }) {
    const [{ check, result, advice = "" }] = group;
    return (
        <li>
            <Icon result={result} />
            <h3>
                <span class="hidden">{capitalized(result)}: </span>
                {titleOf(check)}
            </h3>
            <div>
                <Measured group={group} />
                <p class="advice">
                    {capitalized(advice)
                        .split(COMMAND)
                        .map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part))}
                    .
                </p>
            </div>
        </li>
    );
}

function Measured({ group }: { group: Group }) {
    return (
        <div class="measured">
            {grouped(group, ({ measured }) => measured).map((same) => (
                <p key={same[0].measured}>
                    <strong>{same.map(subjectOf).join(", ")}:</strong> {same[0].measured}
                </p>
            ))}
        </div>
    );
}
