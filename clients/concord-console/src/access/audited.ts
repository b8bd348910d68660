import { Failure } from "../api/failure";
import { href } from "../ui/route";

export const accessAt = (tab: string, more: Parameters<typeof href>[1] = {}) => href("access", { tab, ...more });

/**
 * Options of a query that needs an administrator. Each such request is synced to the audit log, so it is not polled.
 * It is read again when it appears, after a change by the user, and after a failure that may pass.
 */
export const audited = {
    meta: { timed: true },
    gcTime: 0,
    refetchOnWindowFocus: false,
    refetchInterval: ({ state: { error } }: { state: { error: Error | null } }) =>
        error instanceof Failure && error.effect !== "refused" ? 5_000 : false,
};
