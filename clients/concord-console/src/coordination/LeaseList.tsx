import { useQuery } from "@tanstack/preact-query";
import { api, body } from "../api/client";
import { every } from "../api/live";
import { Filter } from "../lists/Filter";
import { Pager } from "../lists/Pager";
import { usePermissions } from "../session/permissions";
import { period } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { useRoute } from "../ui/route";
import { Table } from "../ui/Table";
import { Relative } from "../ui/Time";
import { coordinationAt } from "./kinds";

const PAGE = 50;

export function LeaseList() {
    const { isAdmin } = usePermissions();
    const cursor = useRoute().get("from");
    const page = useQuery({
        queryKey: ["leases", cursor],
        queryFn: ({ signal }) => body(api.GET("/v1/leases", { params: { query: { limit: PAGE, cursor } }, signal })),
        ...every(2_000),
    });
    return (
        <section class="card">
            <header>
                <h2 class="grow">{isAdmin ? "Leases" : "Your leases"}</h2>
                <Filter label="Id of a lease" addressOf={(name) => coordinationAt("leases", { name })} />
            </header>
            <Loaded query={page}>
                {({ leases, cursor: next }) => (
                    <>
                        {leases.length === 0 ? (
                            <Empty title={cursor ? "This page is empty" : "There are no leases"}>
                                A lease keeps entries as long as its owner renews it.
                            </Empty>
                        ) : (
                            <Table label="Leases" columns={["Lease", "Owner", "Time to live", "Expires"]}>
                                {leases.map(({ id, owner, ttl, expires }) => (
                                    <tr key={id}>
                                        <th scope="row">
                                            <a class="nowrap" href={coordinationAt("leases", { name: id })}>
                                                Lease {id}
                                            </a>
                                        </th>
                                        <td class="wraps">{owner}</td>
                                        <td>{period(ttl)}</td>
                                        <td>
                                            <Relative at={expires} future />
                                        </td>
                                    </tr>
                                ))}
                            </Table>
                        )}
                        <Pager next={next} addressOf={(from) => coordinationAt("leases", { from })} />
                    </>
                )}
            </Loaded>
        </section>
    );
}
