import { button, confirm, editor } from "./steps";
import { expect, expectAccessible, test } from "./support/fixtures";
import type { Store } from "./support/store";

async function createCache(store: Store, namespace: string, keys: string[]) {
    await store.request("PUT", "/v1/namespaces", { query: { namespace }, json: { maxEntries: 100, evictable: true } });
    await Promise.all(
        keys.map((key) => store.put(key, "shunter2", { namespace, type: "application/vnd.concord.value" })),
    );
}

test("keys are readable, one is evicted, and clearing keeps the cache", async ({ page, store, logIn }) => {
    const namespace = "shop/Order##NaturalId";
    await createCache(store, namespace, ["l:42", "r:com.acme.Order(s:alice,l:7)", "s:<b>alice</b>"]);
    await createCache(store, "shop", ["l:42"]);
    await logIn(page, "#/namespaces");
    await expect(page.getByRole("row", { name: namespace })).toContainText("3 of 100");
    await expectAccessible(page);

    await page.getByRole("link", { name: namespace }).click();
    await page.getByRole("link", { name: "Open it in Caches" }).click();
    await page.getByRole("main").getByRole("link", { name: "Entries" }).click();
    await expect(page.getByRole("rowheader")).toHaveText(["42", 'Order("alice", 7)', "<b>alice</b>"]);
    await expectAccessible(page);
    await button(page, "Evict 42").click();
    await confirm(page, "Evict");
    await expect(page.getByRole("rowheader")).toHaveCount(2);

    await button(page, "Clear").click();
    await page.getByLabel("Type the name").fill(namespace);
    await confirm(page, "Clear");
    await expect(page.getByText("This cache is empty")).toBeVisible();
    await page.getByRole("link", { name: "Namespaces" }).click();
    await expect(page.getByText("0 of 100")).toBeVisible();
    expect(await store.text("l:42", "shop")).toBeDefined();
});

test("a cache without entries can be cleared, because instances may have values", async ({ page, store, logIn }) => {
    await store.request("PUT", "/v1/namespaces", { query: { namespace: "prices" }, json: { evictable: true } });
    await logIn(page, "#/namespaces?namespace=prices");

    await button(page, "Clear").click();
    await page.getByLabel("Type the name").fill("prices");
    await confirm(page, "Clear");

    await expect(page.getByText(/Removed .* from prices/)).toBeVisible();
});

test("an evictable cache shows its use, and is not called full", async ({ page, store, logIn }) => {
    const namespace = "rates";
    await store.request("PUT", "/v1/namespaces", { query: { namespace }, json: { maxEntries: 1, evictable: true } });
    await store.text("s:eur", namespace);
    await store.put("s:eur", "1", { namespace });
    await Promise.all([1, 2, 3].map(() => store.text("s:eur", namespace)));
    await store.put("s:usd", "2", { namespace });
    await logIn(page, "#/namespaces");

    await expect(page.getByRole("row", { name: namespace }).getByRole("cell")).toHaveText([
        "1 of 1",
        /\d+ B/,

        "1",
        "yes",
        "none",
    ]);
    await page.goto(store.address("#/caches?namespace=rates"));
    await expect(page.getByText("the reads that the members answered")).toBeVisible();
    await expect(page.getByRole("table", { name: "Counts" }).locator("td:last-child")).toHaveText([
        "75.0 %",
        "3",
        "1",
        "0",
        "1",
    ]);
});

test("a reader of one cache pages and searches it, and can remove nothing", async ({ page, store, logIn }) => {
    await createCache(
        store,
        "prices",
        Array.from({ length: 52 }, (_, index) => `i:${100 + index}`),
    );
    await createCache(store, "salaries", ["i:107"]);
    const { token } = await store.createToken({ grants: [{ namespace: "prices", key: "**", verbs: ["read"] }] });
    await logIn(page, "#/namespaces", token);

    await expect(page.getByRole("rowheader")).toHaveText(["prices cache"]);
    await page.getByRole("link", { name: "prices" }).click();
    await page.getByRole("link", { name: "Next page" }).click();
    await expect(page.getByRole("rowheader")).toHaveText(["i:150", "i:151"]);
    await page.getByRole("searchbox").fill("107");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("rowheader")).toHaveText(["i:107"]);
    const changes = page.getByRole("button", { name: /Evict|Delete|Clear|Set |New namespace/ });
    await expect(changes).toHaveCount(0);

    const pages = { "": ["prices"], "?filter=107": ["107in prices"], "?namespace=prices&filter=107": ["107"] };
    for (const [query, rows] of Object.entries(pages)) {
        await page.goto(store.address(`#/caches${query}`));
        await expect(page.getByRole("rowheader")).toHaveText(rows);
        await expect(changes).toHaveCount(0);
    }
    await page.getByRole("link", { name: "Settings" }).click();
    await expect(page.getByRole("row", { name: "max-entries" })).toContainText("100");
    await expect(changes).toHaveCount(0);
});

test("a cache of sessions hides its keys and values until asked", async ({ page, store, logIn }) => {
    await createCache(store, "sessions", ["s:4f1c"]);
    await logIn(page, "#/namespaces?namespace=sessions");

    await button(page, "Show the keys").click();
    await page.getByRole("link", { name: "4f1c" }).click();

    await expect(button(page, "Show the value")).toBeVisible();
    await expect(page.getByText("hunter2")).toHaveCount(0);

    for (const [query, reveal] of Object.entries({
        "namespace=sessions&tab=entries": "Show the keys",
        "filter=4f": "Hidden: show a key of sessions",
    })) {
        await page.goto(store.address(`#/caches?${query}`));
        await expect(button(page, reveal)).toBeVisible();
        await expect(page.getByText("4f1c")).toHaveCount(0);
        await button(page, reveal).click();
        await expect(button(page, "4f1c")).toBeVisible();
        await expect(page.getByText("hunter2")).toHaveCount(0);
    }
});

test("a cached value can be removed, but not edited @short", async ({ page, store, logIn }) => {
    await createCache(store, "names", ["q:(l:4711,s:EUR)"]);
    const { token } = await store.createToken({
        grants: [{ namespace: "names", key: "q:**", verbs: ["read", "write", "delete"] }],
    });
    await logIn(page, "#/entries?namespace=names", token);

    await expect(page.getByRole("table")).toContainText("Cached value");
    await expect(page.locator("textarea")).toHaveCount(0);
    await page.getByRole("table").getByRole("link").click();
    // The fields need the permission to read the whole cache.
    await expect(editor(page)).toContainText("hunter2");
    await expect(button(page, "Review and save")).toHaveCount(0);
    await button(page, "Log out").click();
    await expect(button(page, "Log in")).toBeVisible();
    await logIn(page, "#/entries?namespace=names&key=q:(l:4711,s:EUR)");
    await expect(page.getByRole("group", { name: "Fields" })).toContainText("hunter2");
    await expect(editor(page)).toHaveCount(0);
    await button(page, "Delete").click();
    await confirm(page, "Delete");

    expect(await store.text("q:(l:4711,s:EUR)", "names")).toBeUndefined();
});

test("a search without all answers does not claim that nothing is cached", async ({ page, store, logIn }) => {
    await createCache(store, "taxes", []);
    await logIn(page, "#/caches?namespace=tax");
    await expect(page.getByText("This cache does not exist")).toBeVisible();
    const caches = [{ namespace: "taxes", mode: "local", counts: {} }];
    await store.request("POST", "/v1/caches/reports", {
        json: { id: "2e", application: "billing", number: 1, caches },
    });

    await page.goto(store.address("#/caches?filter=4711"));

    await expect(page.getByText("no full answer from billing")).toBeVisible({ timeout: 40_000 });
    await expect(page.getByText("No key or tag contains")).toHaveCount(0);
});

test("a fleet's cache comes before unused ones, and shows its dropped values and its instance with trouble", async ({
    page,
    store,
    logIn,
}) => {
    const namespace = "tariffs";
    await Promise.all(["abandoned", namespace].map((name) => createCache(store, name, [])));
    const counts = { hits: 90, misses: 10, droppedByEviction: 1, droppedAsPrecaution: 9 };
    for (let pod = 10; pod < 40; pod++) {
        const caches = [{ namespace, mode: "local", counts, problem: pod === 39 ? "a read failed" : "" }];
        const json = { id: `f${pod}`, application: "shop", host: `web-${pod}`, number: 1, caches };
        await store.request("POST", "/v1/caches/reports", { json });
    }
    await logIn(page, "#/caches");

    await expect(page.getByRole("rowheader")).toHaveText([/tariffs/, /abandoned/]);
    await expect(page.getByRole("row", { name: namespace })).toContainText("300Precaution: 270");
    await page.getByRole("link", { name: namespace }).click();
    const drops = page.getByRole("table", { name: "Dropped values" }).locator("td:last-child");
    await expect(drops).toHaveText(["30", "0", "0", "0", "0", "0", "270"]);
    const instances = page.getByRole("table", { name: "Instances" }).getByRole("rowheader");
    await expect(instances).toHaveCount(20);
    await expect(instances.first()).toContainText("web-39");
    await expectAccessible(page);
    await button(page, "Show more").click();
    await expect(instances).toHaveCount(30);
    await page.getByLabel("Find an instance").fill("web-38");
    await expect(instances).toHaveText([/web-38/]);
});
