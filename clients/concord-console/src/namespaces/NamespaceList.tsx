import type { Schemas } from "../api/client";
import { Filter } from "../lists/Filter";
import { contains, pageOf } from "../lists/page";
import { Pager } from "../lists/Pager";
import { usePermissions } from "../session/permissions";
import { counted, size, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href, useRoute } from "../ui/route";
import { type Column, Table } from "../ui/Table";
import { FIGURES } from "./figures";
import { readableNamespaces, useCacheNames, useSummaries } from "./namespaces";

const COLUMNS = FIGURES.map(({ label, optional }): Column => (optional ? [label, "optional"] : label));

export function NamespaceList() {
    const route = useRoute();
    const filter = route.get("filter");
    const summaries = useSummaries(readableNamespaces(usePermissions()));
    const caches = useCacheNames();

    function table(all: Schemas["Namespace"][]) {
        const found = all.filter(({ namespace }) => contains(namespace, filter));
        if (found.length === 0) {
            return (
                <Empty title={filter ? `No name contains “${filter}”` : "There is only the default namespace"}>
                    Each cache of JCache, Spring or Hibernate is a namespace. It appears when an application creates it.
                </Empty>
            );
        }
        const page = pageOf(found, route.get("from"));
        return (
            <>
                <Table label="Namespaces" columns={["Name", ...COLUMNS]}>
                    {page.items.map((summary) => (
                        <Row key={summary.namespace} summary={summary} isCache={caches.includes(summary.namespace)} />
                    ))}
                </Table>
                <Pager next={page.next} addressOf={(from) => href("namespaces", { filter, from })}>
                    {counted(found.length, "namespace")} with {size(found.reduce((sum, { bytes }) => sum + bytes, 0))}
                </Pager>
            </>
        );
    }

    return (
        <section class="card">
            <header>
                <h2 class="grow">Caches and other namespaces</h2>
                <Filter label="Name contains" addressOf={(filter) => href("namespaces", { filter })} />
            </header>
            <Loaded query={summaries}>{table}</Loaded>
        </section>
    );
}

function Row({ summary, isCache }: { summary: Schemas["Namespace"]; isCache: boolean }) {
    const { namespace } = summary;
    return (
        <tr>
            <th scope="row">
                <a class="mono" href={href("namespaces", { namespace })}>
                    {visible(namespace)}
                </a>{" "}
                {isCache && <span class="badge info">cache</span>}
            </th>
            {FIGURES.map(({ label, optional, of }) => (
                <td key={label} class={optional ? "optional" : undefined}>
                    {of(summary)}
                </td>
            ))}
        </tr>
    );
}
