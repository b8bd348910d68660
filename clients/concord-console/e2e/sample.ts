import type { Store } from "./support/store";

const application = (poolSize: number, banner: string) => `server:
  port: 8080
spring:
  datasource:
    url: jdbc:postgresql://db.internal/shop
    hikari:
      maximum-pool-size: ${poolSize}
shop:
  # Shown on the start page
  banner: "${banner}"
  countries: [DE, FR, NL]
  free-shipping-from: 49.90
`;

const onOff = (targeting?: unknown) => ({
    state: "ENABLED",
    variants: { on: true, off: false },
    defaultVariant: "off",
    targeting,
});

/** Fills the store like that of a small shop. Returns the revision of a change to show in the history. */
export async function fillShop(store: Store): Promise<number> {
    const as = async (name: string) => (await store.createToken({ name, groups: ["concord-writer"] })).token;
    const [deploy, oncall, shop1, shop2] = await Promise.all(["deploy", "on-call", "shop-1", "shop-2"].map(as));
    const yaml = { type: "application/yaml", tag: ["shop"] };
    const json = { type: "application/json", token: deploy };

    await store.put("config/billing/application.properties", "invoice.due-days=14\n", {
        token: deploy,
        reason: "Release 3.2",
    });
    await store.put("config/search/synonyms.json", '{"sofa": ["couch"]}', { ...json, reason: "Release 1.9" });
    await store.put("config/shop/database.password", "not a real one", { token: deploy, reason: "Monthly rotation" });
    await store.put("config/shop/limits.json", '{"cart": 100}', { ...json, reason: "Release 7.0" });
    await store.put("config/shop/application.yaml", application(20, "Welcome"), {
        ...yaml,
        token: deploy,
        reason: "Release 7.0",
    });
    const revision = await store.put("config/shop/application.yaml", application(40, "Winter sale"), {
        ...yaml,
        token: oncall,
        reason: "SHOP-17: more connections for the sale",
    });

    const flags = {
        "new-checkout": onOff({
            fractional: [
                ["on", 25],
                ["off", 75],
            ],
        }),
        "dark-mode": { ...onOff(), defaultVariant: "on" },
        "gift-cards": onOff(),
        "staff-discount": onOff({ if: [{ ends_with: [{ var: "email" }, "@example.com"] }, "on"] }),
        "search-ranking": {
            state: "ENABLED",
            variants: { classic: "bm25", learned: "ltr" },
            defaultVariant: "classic",
            targeting: {
                fractional: [
                    ["learned", 10],
                    ["classic", 90],
                ],
            },
        },
    };
    for (const [name, flag] of Object.entries(flags))
        await store.put(`flags/${name}`, JSON.stringify(flag, null, 2), json);

    const post = (path: string, token?: string) => store.request("POST", path, { query: { ttl: "1h" }, token });
    await Promise.all([
        post("/v1/locks/nightly-report", shop1),
        post("/v1/locks/reindex", shop2),
        post("/v1/elections/scheduler", shop1),
        post("/v1/leases", shop2),
    ]);
    for (const [index, service] of ["shop", "shop", "billing"].entries()) {
        const instance = { address: `10.0.0.${index + 7}`, port: 8080, metadata: { zone: "a" } };
        await store.request("PUT", `/v1/services/${service}/${service}-${index + 1}`, {
            query: { ttl: "1h" },
            json: instance,
        });
    }
    for (const [namespace, maxEntries] of Object.entries({ prices: 500, products: 10_000 })) {
        await store.request("PUT", `/v1/namespaces/${namespace}`, { json: { maxEntries, defaultTtl: "1h" } });
        const entries = Array.from({ length: 340 }, (_, id) => ({
            key: `l:${1000 + id}`,
            value: "m19.90",
            contentType: "application/vnd.concord.value",
        }));
        await store.request("POST", "/v1/import", { query: { namespace }, json: { entries }, token: shop1 });
    }
    const grants = [{ namespace: "default", key: "config/{claim:team}/**", verbs: ["read", "write", "watch"] }];
    await store.request("PUT", "/v1/rules/teams", { json: { groups: ["developers"], grants } });
    return revision;
}
