import { button, chooseFile, confirm, editor, entryAt, folderAt, save, type } from "./steps";
import { expect, expectAccessible, test } from "./support/fixtures";

test("a user finds an entry, edits it, meets a conflict and undoes the change @short", async ({
    page,
    store,
    logIn,
}) => {
    await store.put("config/shop/limits.json", '{"id": 12345678901234567890,\r\n"max": 1.10}', {
        type: "application/json",
    });
    await logIn(page, "#/entries");

    await page.getByRole("searchbox").fill("1.10");
    await page.keyboard.press("Enter");
    await page.getByRole("table").getByRole("link", { name: "config/shop/limits.json" }).click();
    await type(page, "End", " ");
    await save(page, "SHOP-17: größer");
    expect(await store.text("config/shop/limits.json")).toBe('{"id": 12345678901234567890,\r\n"max": 1.10} ');

    await type(page, "Home", "mine");
    await store.put("config/shop/limits.json", "theirs");
    await button(page, "Review and save").click();
    await button(page, "Save").click();
    await expect(page.getByRole("dialog")).toContainText("Nothing was saved");
    await expect(page.getByRole("dialog").getByRole("textbox", { name: "Changes of" })).toContainText([
        "theirs",
        "mine",
    ]);
    await expectAccessible(page);
    expect(await store.text("config/shop/limits.json")).toBe("theirs");
    await button(page, "Cancel").click();
    await expect(editor(page)).toContainText("mine");
    await button(page, "Discard").click();

    await page.getByRole("main").getByRole("link", { name: "History" }).click();
    await expect(page.getByRole("table")).toContainText("SHOP-17: größer");
    await page.getByRole("link", { name: "Show the changes" }).first().click();
    await button(page, "Undo for this entry").click();
    await confirm(page, "Apply");
    expect(await store.text("config/shop/limits.json")).toBe('{"id": 12345678901234567890,\r\n"max": 1.10} ');
});

test("a user with one prefix starts there, and imports a file @short", async ({ page, store, logIn }) => {
    await store.put("config/billing/url", "not for alice");
    const { token } = await store.createToken({
        grants: [{ namespace: "default", key: "config/shop/**", verbs: ["read", "write"] }],
    });
    await logIn(page, "#/entries", token);

    await button(page, "Import").click();
    await chooseFile(page, "application.yaml", "limit: 007\r\n");
    await expect(page.getByRole("dialog")).toContainText("1 created");
    expect(await store.text("config/shop/application.yaml")).toBeUndefined();
    await confirm(page, "Import");

    expect(await store.text("config/shop/application.yaml")).toBe("limit: 007\r\n");
    await expect(page.getByRole("table")).toContainText("application.yaml");
    await expect(button(page, "Delete")).toBeHidden();
    for (const view of await page.getByRole("navigation", { name: "Views" }).getByRole("link").all()) {
        await view.click();
        await expect(view).toHaveAttribute("aria-current", "page");
        await expect(page.getByText("Loading…")).toHaveCount(0);
    }
    await page.goto(store.address(folderAt("config/billing/")));
    await expect(page.getByText("You may not read config/billing/")).toBeVisible();
});

test("HTML in keys, values, authors and reasons stays text @short", async ({ page, store, logIn }) => {
    const html = "<img src=x onerror=alert(1)>";
    const { token } = await store.createToken({ name: "<b>eve", groups: ["concord-writer"] });
    const revision = await store.put(`config/${html}`, `<h1>${html}`, {
        type: "text/html",
        reason: html,
        tag: [html],
        token,
    });

    await logIn(page, entryAt(`config/${html}`));
    await expect(editor(page)).toHaveText(`<h1>${html}`);
    await expect(page.getByRole("heading", { name: html })).toBeVisible();
    await expect(page.locator("main img, main b")).toHaveCount(0);
    await expectAccessible(page);

    await page.goto(store.address(`#/history?prefix=config/&to=${revision}`));
    await expect(page.getByRole("table")).toContainText(`<b>eve ${html}`);
    await expect(page.getByRole("textbox", { name: "Changes of" })).toHaveText(`<h1>${html}`);
    await expect(page.locator("main img, main b")).toHaveCount(0);
});
