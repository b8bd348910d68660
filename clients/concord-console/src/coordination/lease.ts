import { useQuery } from "@tanstack/preact-query";
import { api, body, type Schemas } from "../api/client";
import { hasCode } from "../api/failure";
import { every } from "../api/live";

async function readLease(id: string, limit: number): Promise<Schemas["Lease"] | null> {
    if (!/^[1-9]\d{0,14}$/.test(id)) return null;
    try {
        return await body(api.GET("/v1/leases/{id}", { params: { path: { id: Number(id) }, query: { limit } } }));
    } catch (error) {
        if (hasCode(error, "lease-not-found")) return null;
        throw error;
    }
}

/** Reads a lease with its first entries. Null if it has ended or belongs to another identity. */
export function useLease(id: string, entriesMax: number) {
    return useQuery({ queryKey: ["lease", id, entriesMax], queryFn: () => readLease(id, entriesMax), ...every(3_000) });
}
