import { useQuery } from "@tanstack/preact-query";
import { api, body, type Schemas } from "../api/client";
import { DEFAULT_NAMESPACE, list } from "../api/entries";
import { every } from "../api/live";
import type { Permissions } from "../session/permissions";
import { readableKey } from "./keys";

export const ALL_KEYS = { prefix: "" };

/** Returns the namespaces that the user may read as a whole. `*` stands for all. */
export function readableCaches(user: Permissions): string[] {
    const names = user.namespaces().filter((name) => name !== DEFAULT_NAMESPACE && user.may("read", name, ALL_KEYS));
    return names.includes("*") ? ["*"] : names;
}

export async function summariesOf(name: string) {
    const query = { namespace: name === "*" ? undefined : name };
    return (await body(api.GET("/v1/namespaces", { params: { query } }))).namespaces;
}

/** Reads the sizes and limits of those namespaces that exist, except for the default one. */
export function useCaches(names: string[]) {
    return useQuery({
        queryKey: ["caches", names],
        queryFn: async () =>
            (await Promise.all(names.map(summariesOf)))
                .flat()
                .filter(({ namespace }) => namespace !== DEFAULT_NAMESPACE),
        ...every(3_000),
    });
}

/** Returns whether a namespace is a cache. The store does not record that, so its settings and first entries decide. */
export function useIsCache({
    namespace,
    entries,
    evictable,
    application,
    subscribers,
}: Partial<Schemas["Namespace"]> = {}): boolean {
    const { data } = useQuery({
        queryKey: ["first entries", namespace],
        queryFn: () => list({ namespace, "keys-only": true, limit: 10 }),
        enabled: !!entries && !evictable,
        ...every(60_000),
    });
    if (evictable || subscribers) return true;
    if (!entries || !data?.entries.length) return application !== undefined;
    return data.entries.every(
        ({ key, contentType }) => !!readableKey(key).type || contentType.startsWith("application/vnd.concord."),
    );
}
