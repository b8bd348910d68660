import { useQuery } from "@tanstack/preact-query";
import { useState } from "preact/hooks";
import type { Entry } from "../api/client";
import { list } from "../api/entries";
import { every } from "../api/live";
import { entriesAt } from "../entries/place";
import { Pager } from "../lists/Pager";
import { usePermissions } from "../session/permissions";
import { Concealed, isSession } from "../ui/Concealed";
import { size, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href, useRoute } from "../ui/route";
import { type Column, Table } from "../ui/Table";
import { Relative } from "../ui/Time";
import { readableKey } from "./keys";
import { EvictDialog } from "./RemoveDialogs";

const PAGE = 50;

const columns: Column[] = [
    "Key",
    ["Type", "optional"],
    ["Size", "number"],
    ["Written", "optional"],
    ["Expires", "optional"],
    ["Actions", "hidden"],
];

async function readKeys(namespace: string, search?: string, from?: string) {
    const page = await list({ namespace, search, from, "keys-only": true, limit: PAGE + 1 });
    return { entries: page.entries.slice(0, PAGE), next: page.entries[PAGE]?.key ?? page.next };
}

/** One page of the keys of a cache. It loads no values. */
export function KeyList({ namespace }: { namespace: string }) {
    const user = usePermissions();
    const route = useRoute();
    const [filter, from] = [route.get("filter"), route.get("from")];
    const [evicting, setEvicting] = useState<string>();
    const page = useQuery({
        queryKey: ["keys", namespace, filter, from],
        queryFn: () => readKeys(namespace, filter, from),
        // A search reads thousands of values, which is too much for each commit.
        ...(filter ? every(10_000) : {}),
    });

    function row({ key, bytes = 0, lastModified, expires, lease }: Entry) {
        const { text, type } = readableKey(key);
        return (
            <tr key={key}>
                <th scope="row">
                    <a class="mono" href={entriesAt({ namespace, key })} title={key}>
                        {visible(text)}
                    </a>
                </th>
                <td class="optional muted nowrap">{type}</td>
                <td class="number">{size(bytes)}</td>
                <td class="optional muted">
                    <Relative at={lastModified} />
                </td>
                <td class="optional muted">
                    {expires ? <Relative at={expires} future /> : lease ? `with lease ${lease}` : "never"}
                </td>
                <td class="actions">
                    {user.may("delete", namespace, { key }) && (
                        <button class="quiet" aria-label={`Evict ${text}`} onClick={() => setEvicting(key)}>
                            Evict
                        </button>
                    )}
                </td>
            </tr>
        );
    }

    function none(goesOn: boolean) {
        if (goesOn)
            return <Empty title="No match in this part of the cache">The next page goes on with the search.</Empty>;
        if (from) return <Empty title="There are no more keys" />;
        return <Empty title={filter ? `No key or value contains “${filter}”` : "This cache is empty"} />;
    }

    return (
        <>
            <Loaded query={page}>
                {({ entries, next }) => (
                    <Concealed when={entries.some(({ key }) => isSession(key))} what="sessions">
                        {entries.length === 0 ? (
                            none(next !== undefined)
                        ) : (
                            <Table label="Keys" columns={columns}>
                                {entries.map(row)}
                            </Table>
                        )}
                        <Pager next={next} addressOf={(from) => href("caches", { namespace, filter, from })} />
                    </Concealed>
                )}
            </Loaded>
            {evicting && <EvictDialog namespace={namespace} name={evicting} onClose={() => setEvicting(undefined)} />}
        </>
    );
}
