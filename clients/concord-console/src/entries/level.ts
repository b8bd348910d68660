import { useInfiniteQuery } from "@tanstack/preact-query";
import type { Entry, Schemas } from "../api/client";
import { list } from "../api/entries";
import type { Permissions } from "../session/permissions";

const PAGE = 100;

export interface Level {
    /** Missing for the parts that a user may read of a folder. */
    count?: number;
    folders: { prefix: string; count?: number }[];
    entries: (Pick<Entry, "key"> & Partial<Entry>)[];
}

function merged(pages: Schemas["Entries"][]): Level {
    return {
        count: pages[0]?.count,
        folders: pages.flatMap((page) => page.folders ?? []),
        entries: pages.flatMap((page) => page.entries),
    };
}

/** Reads one level of the tree, page by page and without values. Of a folder that the user may not read, it has the readable parts. */
export function useLevel(user: Permissions, namespace: string, prefix: string) {
    const enabled = user.may("read", namespace, { prefix });
    const query = useInfiniteQuery({
        queryKey: ["level", namespace, prefix],
        // A page begins at a key and not at a cursor, which a busy store outdates within seconds.
        queryFn: ({ pageParam, signal }) =>
            list({ namespace, prefix, from: pageParam, separator: "/", "keys-only": true, limit: PAGE }, signal),
        initialPageParam: undefined as string | undefined,
        getNextPageParam: (page) => page.next,
        select: (data) => merged(data.pages),
        enabled,
    });
    if (enabled) return query;
    const parts = user.readable(namespace, prefix);
    const data: Level = {
        folders: parts.flatMap(({ prefix }) => (prefix === undefined ? [] : { prefix })),
        entries: parts.flatMap(({ key }) => (key === undefined ? [] : { key })),
    };
    return { ...query, data, error: null, hasNextPage: false };
}
