import { useQuery } from "@tanstack/preact-query";
import { api, body } from "../api/client";
import { DEFAULT_NAMESPACE } from "../api/entries";
import { every } from "../api/live";
import type { Permissions } from "../session/permissions";

export const ALL_KEYS = { prefix: "" };

/** Returns the caches that the user may read as a whole. `*` stands for all. */
export function readableCaches(user: Permissions): string[] {
    const names = user.namespaces().filter((name) => name !== DEFAULT_NAMESPACE && user.may("read", name, ALL_KEYS));
    return names.includes("*") ? ["*"] : names;
}

async function summariesOf(name: string) {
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
