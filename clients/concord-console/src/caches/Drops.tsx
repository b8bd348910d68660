import { count } from "../ui/format";
import { type Column, Table } from "../ui/Table";
import { type Counts, DROPS } from "./counts";

const COLUMNS: Column[] = [
    "Dropped values",
    ["Cause", "optional"],
    ["1 min", "number"],
    ["5 min", "number"],
    ["1 hour", "number"],
];

/** The local values that all instances together have dropped in the last minute, five minutes and hour. */
export function Drops({ periods }: { periods: Counts[] }) {
    return (
        <section class="card drops">
            <Table label="Dropped values" columns={COLUMNS}>
                {DROPS.map(({ name, label, cause }) => (
                    <tr key={name}>
                        <th scope="row">{label}</th>
                        <td class="optional muted">{cause}</td>
                        {periods.map((counts, index) => (
                            <td key={index} class={counts[name] ? "number" : "number muted"}>
                                {count(counts[name] ?? 0)}
                            </td>
                        ))}
                    </tr>
                ))}
            </Table>
        </section>
    );
}
