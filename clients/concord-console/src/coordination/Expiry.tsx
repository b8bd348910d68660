import { usePermissions } from "../session/permissions";
import { Relative } from "../ui/Time";
import { coordinationAt } from "./kinds";
import { useLease } from "./lease";

interface Props {
    expires?: string;
    lease?: number;
    /** Also reads the time left of the lease, which costs a request. Only an administrator sees the leases of others. */
    readsLease?: boolean;
}

/** When an entry expires, or with which lease. */
export function Expiry({ expires, lease, readsLease }: Props) {
    const { isAdmin } = usePermissions();
    if (!lease) return expires ? <Relative at={expires} future /> : <span class="muted">never</span>;
    const label = `lease ${lease}`;
    return (
        <>
            {isAdmin && readsLease && <LeaseEnd id={lease} />}{" "}
            <span class="muted nowrap">
                with {isAdmin ? <a href={coordinationAt("leases", { name: lease })}>{label}</a> : label}
            </span>
        </>
    );
}

function LeaseEnd({ id }: { id: number }) {
    const { data } = useLease(String(id), 1);
    return data ? <Relative at={data.expires} future /> : null;
}
