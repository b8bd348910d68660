import { button, editor, save } from "./steps";
import { DevCluster, START_TIMEOUT_MILLIS } from "./support/dev";
import { test as base, expect as expectSoon, expectAccessible } from "./support/fixtures";

const KEY = "config/greeting";

/** Members need seconds to notice a loss, and to elect a leader. */
const expect = expectSoon.configure({ timeout: 60_000 });

let cluster: DevCluster;

const test = base.extend({
    server: [
        // eslint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
        ({}, provide) =>
            DevCluster.run(
                (store, started) => {
                    cluster = started;
                    return provide(store);
                },
                { nodes: 3 },
            ),
        { scope: "worker", timeout: START_TIMEOUT_MILLIS },
    ],
});

test("the console says what is lost, keeps the draft, and recovers by itself", async ({ page, store, logIn }) => {
    test.setTimeout(2 * START_TIMEOUT_MILLIS);
    const banner = page.getByRole("main").getByRole("status").first();
    const dialog = page.getByRole("dialog");
    await store.put(KEY, "hello");
    await store.put("config/unseen", "from before");
    await logIn(page, `#/entries?key=${KEY}`);
    await expect(editor(page)).toHaveText("hello");
    await expect(banner).toBeEmpty();

    await test.step("another member is lost", async () => {
        cluster.kill("n3");

        await expect(banner).toContainText("'n3' cannot be reached");
        await expect(() => store.put(KEY, "with two members")).toPass({ timeout: 60_000 });
        await expect(editor(page)).toHaveText("with two members");
    });

    await test.step("the majority is lost", async () => {
        cluster.kill("n2");

        await expect(banner).toContainText("No majority");
        await page.getByRole("link", { name: "unseen" }).click();
        await expect(editor(page)).toHaveText("from before");
        await page.reload();
        await expect(editor(page)).toHaveText("from before");
        await expectAccessible(page);
    });

    await test.step("a save fails", async () => {
        await editor(page).fill("my draft");
        await button(page, "Review and save").click();
        await button(page, "Save").click();

        await expect(dialog.getByRole("alert")).toContainText("nothing happened");
        await dialog.getByRole("button", { name: "Cancel" }).click();
        await expect(editor(page)).toHaveText("my draft");
    });

    await test.step("the serving node is lost", async () => {
        cluster.kill("n1");

        await expect(banner).toContainText("The node does not answer. The page shows the data of");
        await expect(editor(page)).toHaveText("my draft");
    });

    await test.step("the nodes start again", async () => {
        await cluster.start();

        await expect(banner).toBeEmpty();
        await expect(page.getByRole("alert")).toHaveCount(0);
        await save(page);
        await expect.poll(() => store.text("config/unseen")).toBe("my draft");
    });
});
