import type { components } from "../target/openapi";
import { button, confirm, editor, entryAt, folderAt, save, type } from "./steps";
import { expect, expectAccessible, test } from "./support/fixtures";
import type { Store } from "./support/store";

async function headOf(store: Store, key: string) {
    const query = { prefix: key, "keys-only": true };
    return (await store.request<components["schemas"]["Entries"]>("GET", "/v1/kv", { query })).entries[0];
}

test("a save changes only what the user has typed", async ({ page, store, logIn }) => {
    const values = [
        '{"b":1,"2":12345678901234567890}',
        '"\\u00e4"',
        "1.10",
        "\uFEFFa=1\r\nb=2\r\n",
        "a\r\nb\nc\rd\u2028",
        "\t✈ 配置\u00a0 \n\n",
        "",
    ];
    await logIn(page);

    for (const [index, value] of values.entries()) {
        await store.put(`value/${index}`, value, { type: "application/json" });
        await page.goto(store.address(entryAt(`value/${index}`)));
        await expect(page.getByRole("heading", { name: String(index), exact: true })).toBeVisible();
        await type(page, "End", " ");
        await save(page);

        expect(await store.text(`value/${index}`)).toBe(`${value} `);
    }
});

test("a new line has the line end of the value", async ({ page, store, logIn }) => {
    await store.put("a.properties", "a=1\r\nb=2");
    await logIn(page, entryAt("a.properties"));

    await type(page, "End", "\nc=3");
    await save(page);

    expect(await store.text("a.properties")).toBe("a=1\r\nb=2\r\nc=3");
});

test("content type, tags, time to live and lease survive a save", async ({ page, store, logIn }) => {
    const { id } = await store.request<{ id: number }>("POST", "/v1/leases", { query: { ttl: "1h" } });
    await store.put("expiring", "1", { type: "text/x-mine;  charset=UTF-8", tag: ["a,b", "c=d"], ttl: "1h" });
    await store.put("leased", "1", { lease: id });
    const { token } = await store.createToken({ groups: ["concord-writer"] });
    await logIn(page, "", token);

    for (const key of ["expiring", "leased"]) {
        const before = await headOf(store, key);
        await page.goto(store.address(entryAt(key)));
        await expect(page.getByRole("heading", { name: key })).toBeVisible();
        await type(page, "End", "2");
        await save(page);

        const after = await headOf(store, key);
        expect([after?.contentType, after?.tags, after?.lease, after?.version]).toEqual([
            before?.contentType,
            before?.tags,
            before?.lease,
            2,
        ]);
        expect(Math.abs(Date.parse(after?.expires ?? "2000") - Date.parse(before?.expires ?? "2000"))).toBeLessThan(
            1_000,
        );
    }
});

test("bytes are shown as bytes, and survive a change of the tags", async ({ page, store, logIn }) => {
    const bytes = Buffer.from([0xac, 0xed, 0, 5, 0x41]);
    await store.put("object", bytes);
    await logIn(page, entryAt("object"));

    await expect(page.getByLabel("Bytes of the value")).toContainText("ac ed 00 05 41");
    await page.getByLabel("Tags").fill("shop\n");
    await save(page);

    expect(await store.bytes("object")).toEqual(bytes);
    expect((await headOf(store, "object"))?.tags).toEqual(["shop"]);
});

test("every key can be opened from its folder, and after a reload", async ({ page, store, logIn }) => {
    const names = ["a@b:c", "#x", "50%", "a%2Fb", "a+b", "a?b&new=1", "a\\b", " a ", "..", "k".repeat(1020)];
    for (const name of names) await store.put(`odd/${name}`, `value of ${name.trim()}`);
    await logIn(page);

    for (const [index, name] of names.toSorted().entries()) {
        await page.goto(store.address(folderAt("odd/")));
        await page.getByRole("table").getByRole("link").nth(index).click();
        await page.reload();

        await expect(editor(page)).toHaveText(`value of ${name.trim()}`);
    }
});

test("a change by another user appears, unless the user is typing", async ({ page, store, logIn }) => {
    await store.put("motd", "one");
    await store.put("other", "other");
    await logIn(page, entryAt("motd"));
    await expect(editor(page)).toHaveText("one");

    await store.put("motd", "two");
    await expect(editor(page)).toHaveText("two");
    await type(page, "End", " and mine");
    await store.put("motd", "three");
    await expect(page.getByText("changed this entry")).toBeVisible();
    await page.getByRole("link", { name: "other" }).click();
    await expect(editor(page)).toHaveText("other");
    await page.goBack();
    await expect(editor(page)).toHaveText("two and mine");

    await button(page, "Review and save").click();
    await button(page, "Save").click();
    await expect(button(page, "Replace with my version")).toBeDisabled();
    await page.getByLabel("I have seen the other change").check();
    await confirm(page, "Replace with my version");
    expect(await store.text("motd")).toBe("two and mine");
});

test("a new entry does not replace an existing one, and invalid YAML gets a warning", async ({
    page,
    store,
    logIn,
}) => {
    await store.put("shop/a.yaml", "old");
    await logIn(page, folderAt("shop/"));

    await page.getByRole("link", { name: "New entry" }).click();
    await page.getByRole("textbox", { name: "Key", exact: true }).fill("shop/a.yaml");
    await type(page, "End", "a: 1\na: 2");
    await expectAccessible(page);
    await button(page, "Review and save").click();
    await expect(page.getByRole("dialog")).toContainText("not valid YAML");
    await button(page, "Save").click();
    await expect(page.getByRole("dialog")).toContainText("Nothing was saved");
    await page.keyboard.press("Escape");
    await page.getByRole("textbox", { name: "Key", exact: true }).fill("shop/b/c.yaml");
    await save(page);

    expect([await store.text("shop/a.yaml"), await store.text("shop/b/c.yaml")]).toEqual(["old", "a: 1\na: 2"]);
    expect((await headOf(store, "shop/b/c.yaml"))?.contentType).toBe("application/yaml");
});

test("a save whose answer is lost happens once", async ({ page, store, logIn }) => {
    await store.put("counter", "1");
    await logIn(page, entryAt("counter"));
    await type(page, "End", "0");
    let lost = false;
    await page.route("**/v1/kv?*", async (route) => {
        if (lost || route.request().method() !== "PUT") return route.fallback();
        lost = true;
        await route.fetch();
        return route.fulfill({ status: 502, body: "<h1>Bad Gateway</h1>" });
    });

    await button(page, "Review and save").click();
    await button(page, "Save").click();
    await expect(page.getByRole("dialog")).toContainText("The change may have happened");
    await confirm(page, "Try again");

    expect((await headOf(store, "counter"))?.version).toBe(2);
});

test("secrets and sessions are not read until the user asks", async ({ page, store, logIn }) => {
    await store.put("config/db.password", "hunter2");
    await store.put("config/API_KEY", "hunter3");
    await store.put("sessions/4711", "hunter4");
    await store.request("PUT", "/v1/namespaces/sessions");
    await store.put("4711", "in a cache", { namespace: "sessions" });
    const answers: Promise<string>[] = [];
    page.on("requestfinished", (request) => {
        if (request.url().includes("/v1/kv"))
            answers.push(request.response().then((response) => response?.text() ?? ""));
    });
    await logIn(page, entryAt("config/db.password"));

    await expect(button(page, "Show the value")).toBeVisible();
    expect((await Promise.all(answers)).join()).not.toContain("hunter");
    await button(page, "Show the value").click();
    await expect(editor(page)).toHaveText("hunter2");
    await page.getByRole("link", { name: "API_KEY" }).click();
    await expect(button(page, "Show the value")).toBeVisible();

    for (const route of [folderAt("sessions/"), "#/entries?namespace=sessions", "#/entries?prefix=&search=hunter"]) {
        await page.goto(store.address(route));
        await expect(button(page, "Show the sessions")).toBeVisible();
        await expect(page.getByText("4711")).toHaveCount(0);
    }
});

test("a review hides a password inside a file, and warns of a lone scalar", async ({ page, store, logIn }) => {
    await store.put("config/shop/application.yml", "password: hunter2\n---\n");
    await logIn(page, entryAt("config/shop/application.yml"));
    const dialog = page.getByRole("dialog");

    await type(page, "End", "limit:5");
    await button(page, "Review and save").click();

    await expect(dialog).toContainText("Document 2 has no properties");
    await expect(dialog.getByText("hunter2")).toHaveCount(0);
    await button(page, "Show the diff").click();
    await expect(dialog.getByText("hunter2")).toBeVisible();
});

test("a reader is offered no change", async ({ page, store, logIn }) => {
    await store.put("motd", "hello");
    const { token } = await store.createToken({ grants: [{ namespace: "default", key: "motd", verbs: ["read"] }] });

    await logIn(page, "#/entries", token);
    await type(page, "End", "!");

    await expect(editor(page)).toHaveText("hello");
    await expect(page.getByRole("main").getByRole("button")).toHaveText(["Download"]);
});
