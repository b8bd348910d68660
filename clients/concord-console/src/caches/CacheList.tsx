import type { Schemas } from "../api/client";
import { Filter } from "../lists/Filter";
import { contains, pageOf } from "../lists/page";
import { Pager } from "../lists/Pager";
import { usePermissions } from "../session/permissions";
import { count, counted, period, size, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href, useRoute } from "../ui/route";
import { Table } from "../ui/Table";
import { readableCaches, useCaches } from "./namespaces";
import { Usage } from "./Usage";

export function CacheList() {
    const route = useRoute();
    const filter = route.get("filter");
    const caches = useCaches(readableCaches(usePermissions()));

    function table(all: Schemas["Namespace"][]) {
        const found = all.filter(({ namespace }) => contains(namespace, filter));
        if (found.length === 0) {
            return (
                <Empty title={filter ? `No name contains “${filter}”` : "There are no caches"}>
                    Each cache of JCache, Spring or Hibernate is a namespace. It appears when an application creates it.
                </Empty>
            );
        }
        const page = pageOf(found, route.get("from"));
        return (
            <>
                <Table label="Caches" columns={["Name", "Entries", "Size", ["Default time to live", "optional"]]}>
                    {page.items.map((cache) => (
                        <CacheRow key={cache.namespace} {...cache} />
                    ))}
                </Table>
                <Pager next={page.next} addressOf={(from) => href("caches", { filter, from })}>
                    {counted(found.length, "cache")} with {size(found.reduce((sum, { bytes }) => sum + bytes, 0))}
                </Pager>
            </>
        );
    }

    return (
        <section class="card">
            <header>
                <h2 class="grow">Namespaces</h2>
                <Filter label="Name contains" addressOf={(filter) => href("caches", { filter })} />
            </header>
            <Loaded query={caches}>{table}</Loaded>
        </section>
    );
}

function CacheRow({ namespace, entries, maxEntries, bytes, maxBytes, defaultTtl }: Schemas["Namespace"]) {
    return (
        <tr>
            <th scope="row">
                <a class="mono" href={href("caches", { namespace })}>
                    {visible(namespace)}
                </a>
            </th>
            <td>
                <Usage label="Entries" used={entries} limit={maxEntries} format={count} />
            </td>
            <td>
                <Usage label="Size" used={bytes} limit={maxBytes} format={size} />
            </td>
            <td class="optional">{defaultTtl ? period(defaultTtl) : <span class="muted">none</span>}</td>
        </tr>
    );
}
