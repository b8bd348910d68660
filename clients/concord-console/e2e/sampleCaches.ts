import type { Page } from "@playwright/test";
import type { components } from "../target/openapi";
import type { Store } from "./support/store";

/** The application, mode, calls a minute, hit rate and milliseconds a load of each cache. */
const CACHES: Record<string, [string, string, number, number, number]> = {
    customers: ["billing", "shared", 5_200, 0.94, 12],
    discounts: ["billing", "shared", 1_900, 0.82, 85],
    prices: ["shop", "local", 24_000, 0.96, 38],
    products: ["shop", "near-coherent", 41_000, 0.99, 7],
};
const FELL_MINUTE = 47;

function countsOf(namespace: string, minute: number, part = 1) {
    const [, , calls = 0, usual = 0, millis = 0] = CACHES[namespace] ?? [];
    const fell = namespace === "prices" && minute >= FELL_MINUTE;
    const noise = Math.sin(minute * minute + calls);
    const hitRate = fell ? 0.58 + 0.04 * noise : usual + 0.3 * (1 - usual) * noise;
    const hits = Math.round(part * calls * hitRate);
    const misses = Math.round(part * calls * (1 - hitRate));
    return {
        hits,
        misses,
        hitRate,
        loads: misses,
        loadMillis: misses * millis,
        expired: Math.round(part * (410 + 30 * noise)),
        removed: Math.round(part * 26),
        evicted: fell ? Math.round(0.93 * misses) : 0,
    };
}

/** Reports two instances for each cache. A test cannot wait for an hour, so it replaces the counts in the server's answers. */
export async function fillCaches(store: Store, page: Page) {
    for (const namespace of Object.keys(CACHES))
        await store.request("PUT", "/v1/namespaces", {
            query: { namespace },
            json: { evictable: true, maxEntries: 10_000 },
        });
    const reporters: ((number: number) => Promise<unknown>)[] = [];
    for (const [index, application] of ["shop", "shop", "billing", "billing"].entries()) {
        const { token } = await store.createToken({ name: `${application}-service`, groups: ["concord-writer"] });
        const instance = {
            id: `a${index}`,
            application,
            host: `web-${index + 1}`,
            pid: 4507 + 311 * index,
            version: "0.1.0",
        };
        const caches = (number: number) =>
            Object.entries(CACHES)
                .filter(([, [user]]) => user === application)
                .map(([namespace, [, mode]]) => ({
                    namespace,
                    mode,
                    localEntries: mode === "local" ? 10_000 : 0,
                    counts: number === 1 ? countsOf(namespace, 57, 2.5) : {},
                }));
        reporters.push((number) =>
            store.request("POST", "/v1/caches/reports", {
                token,
                json: { ...instance, number, caches: caches(number) },
            }),
        );
    }
    let reports = 0;
    await page.route(/\/v1\/caches(\?|$)/, async (route) => {
        const number = ++reports;
        await Promise.all(reporters.map((report) => report(number)));
        const json = (await (await route.fetch()).json()) as components["schemas"]["Caches"];
        const timeOf = (minute: number) => new Date(Date.parse(json.time) - (59 - minute) * 60_000).toISOString();
        for (const cache of json.caches) {
            const minutes = cache.hitRates.map((_, minute) => ({
                time: timeOf(minute),
                ...countsOf(cache.namespace, minute),
            }));
            Object.assign(cache, {
                minutes,
                hitRates: minutes.map(({ hitRate }) => hitRate),
                lastMinute: minutes.at(-1),
                recent: countsOf(cache.namespace, 57, 5),
                fellAt: cache.namespace === "prices" ? timeOf(FELL_MINUTE) : undefined,
            });
        }
        await route.fulfill({ json: { ...json, since: timeOf(-60) } });
    });
}
