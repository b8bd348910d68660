import { DEFAULT_NAMESPACE } from "../api/entries";
import type { Permissions } from "../session/permissions";
import { href } from "../ui/route";

/** The words for each kind of queue. Its name is also its route and the folder of its entries. */
export const queues = {
    locks: { title: "Locks", one: "lock", holder: "Holder", holds: "holds", held: "lock" },
    semaphores: { title: "Semaphores", one: "semaphore", holder: "Holders", holds: "holds", held: "permit" },
    elections: { title: "Elections", one: "election", holder: "Leader", holds: "leads", held: "leadership" },
};

export type QueueKind = keyof typeof queues;
export type Kind = QueueKind | "services";

export const coordinationAt = (tab: Kind | "leases", more: Parameters<typeof href>[1] = {}) =>
    href("coordination", { tab, ...more });

/** Returns the prefixes that the user may read and that cover whole names, in the order of the keys. */
export function readablePrefixes(user: Permissions, kind: Kind, beginning = ""): string[] {
    return user
        .readable(DEFAULT_NAMESPACE, `${kind}/${beginning}`)
        .flatMap(({ prefix }) => (prefix !== undefined && /^\w+\/([^/]*|[^/]+\/)$/.test(prefix) ? prefix : []))
        .sort();
}

/** The list of leases needs permission to read everything. */
export const readsLeases = (user: Permissions) => user.may("read", "*", { prefix: "" });

export function tabsFor(user: Permissions): { id: Kind | "leases"; title: string }[] {
    const tabs = [
        { id: "locks", title: queues.locks.title },
        { id: "semaphores", title: queues.semaphores.title },
        { id: "elections", title: queues.elections.title },
        { id: "leases", title: "Leases" },
        { id: "services", title: "Services" },
    ] as const;
    return tabs.filter(({ id }) => (id === "leases" ? readsLeases(user) : readablePrefixes(user, id).length > 0));
}
