import { button, editor, entryAt, folderAt, save, type } from "./steps";
import { expect, test } from "./support/fixtures";

const IMPORT_ENTRIES = 10_000;
const MIB = 1024 * 1024;

test("a value of 1 MiB can be edited", async ({ page, store, logIn }) => {
    const values = {
        lines: "key: value 12345\n".repeat(MIB).slice(0, MIB - 1),
        line: `[${"12,".repeat(MIB).slice(0, MIB - 4)}1]`,
    };
    await logIn(page);

    for (const [key, value] of Object.entries(values)) {
        await store.put(key, value, { type: key === "line" ? "application/json" : "application/yaml" });
        await page.goto(store.address(entryAt(key)));
        await expect(page.getByRole("heading", { name: key, exact: true })).toBeVisible();
        await type(page, "Home", " ");
        await save(page);

        expect((await store.text(key)) === ` ${value}`).toBe(true);
    }
});

test("the page loads only what it shows of a million entries that change", async ({ page, store, logIn }) => {
    test.setTimeout(600_000);
    const write = (first: number, length: number, value: string) =>
        store.request("POST", "/v1/import", {
            query: { timeout: "60s" },
            json: { entries: Array.from({ length }, (_, index) => ({ key: `orders/${first + index}`, value })) },
        });
    for (let first = 0; first < 1_000_000; first += IMPORT_ENTRIES) await write(first, IMPORT_ENTRIES, "open");
    await store.put("orders/999999", "needle");
    await store.put("motd", "hello");
    const writing = new AbortController();
    const writers = Array.from({ length: 16 }, async (_, writer) => {
        for (let round = 0; round < 20_000 && !writing.signal.aborted; round++)
            await write(writer * 10, 10, `round ${round}`);
    });
    let bytesMax = 0;
    page.on("response", (response) => {
        if (response.url().includes("/v1/"))
            bytesMax = Math.max(bytesMax, Number(response.headers()["content-length"] ?? 0));
    });

    try {
        await logIn(page, folderAt("orders/"));
        await expect(page.getByText("1,000,000 entries in all")).toBeVisible();
        await expect(page.getByRole("table").getByRole("link")).toHaveCount(100);
        await button(page, "Show more").last().click();
        await expect(page.getByRole("table").getByRole("link")).toHaveCount(200);
        await page.goto(store.address("#/entries?prefix=orders/&search=needle"));
        await expect(page.getByRole("table").getByRole("link")).toHaveText(["orders/999999"], { timeout: 120_000 });
        await page.goto(store.address(entryAt("motd")));
        await type(page, "End", "!");
        await save(page);
        await expect(editor(page)).toHaveText("hello!");
    } finally {
        writing.abort();
        await Promise.all(writers);
    }
    expect(bytesMax).toBeGreaterThan(0);
    expect(bytesMax).toBeLessThan(64 * 1024);
});
