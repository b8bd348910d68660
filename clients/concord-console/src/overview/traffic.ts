import type { Schemas } from "../api/client";

type Checkup = Pick<Schemas["Checkup"], "latencyBoundsMillis"> & { members: Counters[] };
type Counters = Pick<Schemas["MemberCheckup"], "id" | "uptimeMillis" | "requests">;
type Kind = "reads" | "writes" | "batches" | "errors";

/** The requests of all members between two checkups: rates a second, and latency in milliseconds if there was a request. */
export type Traffic = Record<Kind, number> & { p50?: number; p99?: number };

const KINDS: Kind[] = ["reads", "writes", "batches", "errors"];

/** Returns nothing if no member can be compared. A member that has restarted or missed a checkup is left out. */
export function trafficBetween(before: Checkup, after: Checkup): Traffic | undefined {
    const pairs = after.members.flatMap((now) => {
        const then = before.members.find(({ id }) => id === now.id);
        return then && continues(then, now) ? [{ then, now }] : [];
    });
    if (pairs.length === 0) return undefined;
    const total = (part: (then: Counters, now: Counters) => number) =>
        pairs.reduce((sum, { then, now }) => sum + part(then, now), 0);
    const rate = (kind: Kind) =>
        total(
            (then, now) => ((now.requests[kind] - then.requests[kind]) * 1000) / (now.uptimeMillis - then.uptimeMillis),
        );
    const bounds = after.latencyBoundsMillis;
    const buckets = Array.from({ length: bounds.length + 1 }, (_, index) =>
        total((then, now) => (now.requests.latency[index] ?? 0) - (then.requests.latency[index] ?? 0)),
    );
    return {
        reads: rate("reads"),
        writes: rate("writes"),
        batches: rate("batches"),
        errors: rate("errors"),
        p50: quantile(0.5, buckets, bounds),
        p99: quantile(0.99, buckets, bounds),
    };
}

function continues(then: Counters, now: Counters): boolean {
    return now.uptimeMillis > then.uptimeMillis && KINDS.every((kind) => now.requests[kind] >= then.requests[kind]);
}

/** Estimates a quantile, as if the times in a bucket were evenly spread. Times above the last bound count as that bound. */
function quantile(share: number, buckets: number[], bounds: number[]): number | undefined {
    let rank = share * buckets.reduce((sum, count) => sum + count, 0);
    for (const [index, count] of buckets.entries()) {
        if (count > 0 && rank <= count) {
            const lower = bounds[index - 1] ?? 0;
            return lower + (((bounds[index] ?? lower) - lower) * rank) / count;
        }
        rank -= count;
    }
    return undefined;
}
