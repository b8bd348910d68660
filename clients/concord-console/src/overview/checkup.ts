import { useQuery } from "@tanstack/preact-query";
import { api, body, type Schemas } from "../api/client";
import { every, queries } from "../api/live";
import { type Traffic, trafficBetween } from "./traffic";

const POLL_MILLIS = 2_000;
const TIMEOUT_MILLIS = 5_000;
const KEPT_MILLIS = 300_000;

/** After a longer time without a checkup, such as in a hidden tab, the charts have a gap. */
export const GAP_MILLIS = 10_000;

const queryKey = ["checkup"];

export type Sample = Traffic & { at: number };

/** The newest checkup, and the traffic up to it. Times are those of the browser. */
export interface Observed {
    at: number;
    checkup: Schemas["Checkup"];
    samples: Sample[];
}

async function observe(): Promise<Observed> {
    const checkup = await body(api.GET("/v1/cluster/checkup", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) }));
    const at = Date.now();
    const before = queries.getQueryData<Observed>(queryKey);
    const kept = before?.samples.filter((sample) => at - sample.at <= KEPT_MILLIS) ?? [];
    const traffic = before && at - before.at <= GAP_MILLIS && trafficBetween(before.checkup, checkup);
    return { at, checkup, samples: traffic ? [...kept, { ...traffic, at }] : kept };
}

/** Polls the checkup of the cluster. */
export function useCheckup() {
    return useQuery({ queryKey, queryFn: observe, gcTime: KEPT_MILLIS, ...every(POLL_MILLIS) });
}
