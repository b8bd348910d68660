import { useQuery } from "@tanstack/preact-query";
import { useMemo } from "preact/hooks";
import type { Entry } from "../api/client";
import { list } from "../api/entries";
import { every } from "../api/live";
import { Filter } from "../lists/Filter";
import { ItemTitle } from "../lists/ItemTitle";
import { Pager } from "../lists/Pager";
import { looksSecret } from "../ui/Concealed";
import { counted, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href, useRoute } from "../ui/route";
import { Table } from "../ui/Table";
import { Expiry } from "./Expiry";
import { parseInstance } from "./instance";
import { coordinationAt } from "./kinds";
import { decodeName, encodeName } from "./names";

const PAGE = 50;
const METADATA_MAX = 12;
const CHARACTERS_MAX = 80;

/** The instances of a service. They are read as entries, because the list of instances has no pages. */
export function ServicePanel({ name, prefix }: { name: string; prefix: string }) {
    const route = useRoute();
    const filter = route.get("filter");
    const range = { prefix: prefix + encodeName(filter ?? ""), from: route.get("from"), separator: "/", limit: PAGE };
    const page = useQuery({
        queryKey: ["instances", range],
        queryFn: ({ signal }) => list(range, signal),
        ...every(2_000),
    });
    return (
        <section class="card">
            <header>
                <ItemTitle list="Services" address={coordinationAt("services")} name={name} />
                <Filter
                    label="Instance begins with"
                    addressOf={(filter) => coordinationAt("services", { name, filter })}
                />
            </header>
            <Loaded query={page}>
                {({ entries, count, next }) => (
                    <>
                        {entries.length === 0 ? (
                            <Empty title={filter ? `No instance begins with “${filter}”` : "There are no instances"} />
                        ) : (
                            <Table
                                label="Instances"
                                columns={["Instance", ["Address", "optional"], "Metadata", "Expires"]}
                            >
                                {entries.map((entry) => (
                                    <InstanceRow key={entry.key} id={entry.key.slice(prefix.length)} entry={entry} />
                                ))}
                            </Table>
                        )}
                        <Pager next={next} addressOf={(from) => coordinationAt("services", { name, filter, from })}>
                            {!range.from && count > 0 && counted(count, "instance")}
                        </Pager>
                    </>
                )}
            </Loaded>
        </section>
    );
}

function InstanceRow({ id, entry }: { id: string; entry: Entry }) {
    const instance = useMemo(() => parseInstance(entry.value as string), [entry.value]);
    const metadata = instance?.metadata ?? [];
    return (
        <tr>
            <th scope="row">
                <a class="mono" href={href("entries", { key: entry.key })}>
                    {visible(decodeName(id) ?? (id || entry.key))}
                </a>
            </th>
            <td class="optional">
                {instance ? <code>{instance.endpoint}</code> : <span class="muted">not an instance</span>}
            </td>
            <td>
                <div class="badges">
                    {metadata.slice(0, METADATA_MAX).map(([name, text]) => (
                        <span key={name} class="badge mono">
                            {name}=
                            {looksSecret(name)
                                ? "•••"
                                : text.length > CHARACTERS_MAX
                                  ? `${text.slice(0, CHARACTERS_MAX)}…`
                                  : text}
                        </span>
                    ))}
                    {metadata.length > METADATA_MAX && <span class="badge">+{metadata.length - METADATA_MAX}</span>}
                </div>
            </td>
            <td>
                {entry.expires || entry.lease ? (
                    <Expiry {...entry} />
                ) : (
                    <span class="badge warn">never (not healthy)</span>
                )}
            </td>
        </tr>
    );
}
