import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { button, confirm } from "./steps";
import { expect, expectAccessible, test } from "./support/fixtures";
import type { Store } from "./support/store";

const rows = (page: Page) => page.locator("tbody").getByRole("row");

async function acquire(store: Store, path: string, owner?: string, wait?: string): Promise<number> {
    const token = owner && (await store.createToken({ name: owner, groups: ["concord-writer"] })).token;
    const headers = { "Idempotency-Key": `${crypto.randomUUID()};instance=shop+on+web-1` };
    return (await store.request<{ token: number }>("POST", path, { query: { ttl: "10m", wait }, token, headers }))
        .token;
}

async function auditedReleases(store: Store, token: number): Promise<unknown[]> {
    const lines = (await readFile(store.auditLog, "utf8")).split("\n").slice(0, -1);
    return lines
        .map((line) => JSON.parse(line) as Record<string, unknown>)
        .filter((line) => line["lock.token"] === token);
}

test("a lock is watched, handed over and released, which is audited", async ({ page, store, logIn }) => {
    const path = "/v1/locks/orders~2F42";
    const alices = await acquire(store, path, "alice");
    await logIn(page, "#/coordination");
    await expect(rows(page)).toHaveText([/orders\/42.*alice.*shop on web-1.*in 10 min/]);
    await expectAccessible(page);
    await page.getByRole("link", { name: "orders/42" }).click();

    const bobs = acquire(store, path, "bob", "60s");
    await expect(rows(page)).toHaveText([/holds.*alice/, /waits #1.*bob/]);
    await store.request("POST", path, { query: { token: alices, ttl: "50m" } });
    await expect(rows(page).first()).toContainText("in 50 min");
    await expectAccessible(page);

    // The dialog is about alice, so it must not take the lock from bob.
    await button(page, "Release the lock of alice").click();
    await store.request("DELETE", path, { query: { token: alices } });
    await expect(button(page, "Release")).toBeDisabled();
    await button(page, "Cancel").click();
    await expect(rows(page)).toHaveText([/holds.*bob/]);

    await button(page, "Release the lock of bob").click();
    await expectAccessible(page);
    await confirm(page, "Release");
    await expect(page.getByText("This lock is free")).toBeVisible();
    const token = await bobs;
    await expect
        .poll(() => auditedReleases(store, token))
        .toMatchObject([{ "lock.subject": "bob", path, outcome: "allowed" }]);
});

test("the release of a leader with the administrator's own identity is audited", async ({ page, store, logIn }) => {
    const { token } = await store.request<{ token: number }>("POST", "/v1/elections/scheduler", {
        json: "<b>node-7</b>",
    });
    await logIn(page, "#/coordination?tab=elections&name=scheduler");

    await expect(rows(page)).toContainText(["<b>node-7</b>"]);
    await page.getByRole("button", { name: "Release the leadership" }).click();
    await confirm(page, "Release");

    await expect.poll(() => auditedReleases(store, token)).toHaveLength(1);
});

test("a user with one lock sees that one, and cannot release it", async ({ page, store, logIn }) => {
    await acquire(store, "/v1/locks/report");
    await acquire(store, "/v1/locks/reports");
    const { token } = await store.createToken({
        grants: [{ namespace: "default", key: "locks/report/**", verbs: ["read"] }],
    });
    await logIn(page, "#/coordination", token);

    await expect(page.getByRole("navigation", { name: "Parts of the view" }).getByRole("link")).toHaveText(["Locks"]);
    await expect(page.getByRole("rowheader")).toHaveText(["report"]);
    await page.getByRole("link", { name: "report" }).click();
    await expect(rows(page)).toHaveText([/holds/]);
    await expect(page.getByRole("button", { name: "Release" })).toHaveCount(0);
    await page.goto(store.address("#/coordination?tab=locks&name=reports"));
    await expect(page.getByText("You may not read")).toBeVisible();
});

test("thousands of locks and instances come in pages", async ({ page, store, logIn }) => {
    const entries = Array.from({ length: 2_000 }, (_, index) => [
        { key: `locks/job~2F${1_000 + index}/a`, value: "exclusive" },
        {
            key: `services/cart/${1_000 + index}`,
            value: '{"address":"10.0.0.7","port":80,"metadata":{"api-key":"hunter2"}}',
        },
    ]).flat();
    await store.request("POST", "/v1/import", {
        json: { entries: entries.map((entry) => ({ ...entry, encoding: "text" })) },
    });
    await logIn(page, "#/coordination");

    await page.getByRole("link", { name: "Next page" }).click();
    await expect(rows(page).first()).toContainText("job/1020");
    await expect(rows(page)).toHaveCount(20);
    await page.getByRole("searchbox").fill("job/299");
    await page.keyboard.press("Enter");
    await expect(rows(page)).toHaveCount(10);

    await page.getByRole("link", { name: "Services" }).click();
    await expect(rows(page)).toHaveText([/cart.*2,000/]);
    await page.getByRole("link", { name: "cart" }).click();
    await page.getByRole("link", { name: "Next page" }).click();
    await expect(rows(page).first()).toHaveText(/1050.*10\.0\.0\.7:80.*api-key=•••/);
    await expect(rows(page)).toHaveCount(50);
    await expectAccessible(page);
});

test("leases come in pages, and one shows its entries until it ends", async ({ page, store, logIn }) => {
    const grant = () => store.request<{ id: number }>("POST", "/v1/leases", { query: { ttl: "10m" } });
    await Promise.all(Array.from({ length: 50 }, grant));
    const { id } = await grant();
    await store.put("workers/7", "up", { lease: id });
    await logIn(page, "#/coordination?tab=leases");

    await page.getByRole("link", { name: "Next page" }).click();
    await expect(page.getByRole("rowheader")).toHaveText([`Lease ${id}`]);
    await page.getByRole("link", { name: `Lease ${id}` }).click();
    await expect(rows(page)).toHaveText([/workers\/7/]);
    await expectAccessible(page);
    await store.request("POST", "/v1/locks/report", { query: { lease: id } });
    await page.getByRole("link", { name: "Locks", exact: true }).click();
    await expect(rows(page)).toContainText([`in 10 min with lease ${id}`]);
    await page.getByRole("link", { name: `lease ${id}` }).click();
    await store.request("DELETE", `/v1/leases/${id}`);
    await expect(page.getByText("This lease was not found")).toBeVisible();
});
