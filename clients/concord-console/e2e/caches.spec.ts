import { button, confirm } from "./steps";
import { expect, expectAccessible, test } from "./support/fixtures";
import type { Store } from "./support/store";

async function createCache(store: Store, namespace: string, keys: string[]) {
    await store.request("PUT", "/v1/namespaces", { query: { namespace }, json: { maxEntries: 100 } });
    await Promise.all(
        keys.map((key) => store.put(key, "shunter2", { namespace, type: "application/vnd.concord.value" })),
    );
}

test("keys are readable, one is evicted, and clearing keeps the cache", async ({ page, store, logIn }) => {
    const namespace = "shop/Order##NaturalId";
    await createCache(store, namespace, ["l:42", "r:com.acme.Order(s:alice,l:7)", "s:<b>alice</b>"]);
    await createCache(store, "shop", ["l:42"]);
    await logIn(page, "#/caches");
    await expect(page.getByRole("row", { name: namespace })).toContainText("3 of 100");
    await expectAccessible(page);

    await page.getByRole("link", { name: namespace }).click();
    await expect(page.getByRole("rowheader")).toHaveText(["42", 'Order("alice", 7)', "<b>alice</b>"]);
    await expectAccessible(page);
    await button(page, "Evict 42").click();
    await confirm(page, "Evict");
    await expect(page.getByRole("rowheader")).toHaveCount(2);

    await button(page, "Clear").click();
    await page.getByLabel("Type the name").fill(namespace);
    await confirm(page, "Clear");
    await expect(page.getByText("This namespace is empty")).toBeVisible();
    await expect(page.getByText("0 of 100")).toBeVisible();
    expect(await store.text("l:42", "shop")).toBeDefined();
});

test("a cache without entries can be cleared, because instances may have values", async ({ page, store, logIn }) => {
    await store.request("PUT", "/v1/namespaces", { query: { namespace: "prices" }, json: { evictable: true } });
    await logIn(page, "#/caches?namespace=prices");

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
    await logIn(page, "#/caches");

    await expect(page.getByRole("row", { name: namespace }).getByRole("cell")).toHaveText([
        "1 of 1",
        /\d+ B/,
        "75.0 %",
        "3",
        "1",
        "1",
        "yes",
        "none",
    ]);
});

test("a reader of one cache pages and searches it, and can remove nothing", async ({ page, store, logIn }) => {
    await createCache(
        store,
        "prices",
        Array.from({ length: 52 }, (_, index) => `i:${100 + index}`),
    );
    await createCache(store, "salaries", []);
    const { token } = await store.createToken({ grants: [{ namespace: "prices", key: "**", verbs: ["read"] }] });
    await logIn(page, "#/caches", token);

    await expect(page.getByRole("rowheader")).toHaveText(["prices cache"]);
    await page.getByRole("link", { name: "prices" }).click();
    await page.getByRole("link", { name: "Next page" }).click();
    await expect(page.getByRole("rowheader")).toHaveText(["150", "151"]);
    await page.getByRole("searchbox").fill("107");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("rowheader")).toHaveText(["107"]);
    await expect(page.getByRole("button", { name: /Evict|Clear|Set limits|New namespace/ })).toHaveCount(0);
});

test("a cache of sessions hides its keys and values until asked", async ({ page, store, logIn }) => {
    await createCache(store, "sessions", ["s:4f1c"]);
    await logIn(page, "#/caches?namespace=sessions");

    await button(page, "Show the keys").click();
    await page.getByRole("link", { name: "4f1c" }).click();

    await expect(button(page, "Show the value")).toBeVisible();
    await expect(page.getByText("hunter2")).toHaveCount(0);
});
