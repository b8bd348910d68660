import { join } from "node:path";
import type { Page } from "@playwright/test";
import { fillShop } from "./sample";
import { fillCaches } from "./sampleCaches";
import { editor, entryAt } from "./steps";
import { DevCluster, START_TIMEOUT_MILLIS } from "./support/dev";
import { test as base, expect, expectAccessible } from "./support/fixtures";

const VIEWS = ["overview", "entries", "history", "flags", "coordination", "caches", "namespaces", "access"];
const PICTURES = join(import.meta.dirname, "../target/pictures");
const WIDE = { width: 1280, height: 780 };
const LOW = { width: 1280, height: 660 };
const CHARTED_POLLS = 30;

const test = base.extend({
    server: [
        // eslint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
        ({}, provide) => DevCluster.run(provide, { nodes: 3 }),
        { scope: "worker", timeout: START_TIMEOUT_MILLIS },
    ],
});

test.use({ viewport: WIDE });
test.describe.configure({ timeout: 300_000 });

/** Checks the page for accessibility and for sideways scrolling, and saves its picture. */
async function picture(page: Page, name: string) {
    await expect(page.getByText("Loading…")).toHaveCount(0);
    await expectAccessible(page);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), name).toBeLessThanOrEqual(0);
    await page.screenshot({ path: join(PICTURES, `${name}.png`) });
}

async function pictures(page: Page, name: string, wide = WIDE) {
    await page.setViewportSize(wide);
    await picture(page, name);
    await page.emulateMedia({ colorScheme: "dark" });
    await picture(page, `${name}-dark`);
    await page.emulateMedia({ colorScheme: "light" });
    await page.setViewportSize({ width: 400, height: 800 });
    await picture(page, `${name}-narrow`);
    await page.setViewportSize(wide);
}

async function open(page: Page, route: string) {
    await page.goto(page.url().replace(/#.*|$/, route));
    await expect(page.locator(`nav a[href="${route.replace(/\?.*/, "")}"]`).first()).toHaveAttribute(
        "aria-current",
        "page",
    );
}

test("every view is accessible when it is empty, and when its requests fail", async ({ page, logIn }) => {
    await logIn(page);
    for (const view of VIEWS) {
        await open(page, `#/${view}`);
        await picture(page, `${view}-empty`);
    }

    await page.route(/\/v1\/(?!authz\/self|cluster\/status)/, (route) => route.fulfill({ status: 502 }));
    for (const view of VIEWS) {
        await open(page, `#/${view}`);
        await expect(page.getByRole("alert").first()).toContainText("HTTP 502");
        await picture(page, `${view}-error`);
    }
});

test("every view is accessible in light, in dark and at 400 px", async ({ page, store, logIn }) => {
    const revision = await fillShop(store);
    const routes: Record<string, string> = {
        entries: entryAt("config/shop/application.yaml"),
        history: `#/history?prefix=config/&to=${revision}`,
    };
    await logIn(page, "#/overview");
    let polls = 0;
    page.on("response", (response) => (polls += Number(response.url().endsWith("/checkup"))));
    for (let round = 0; polls < CHARTED_POLLS && round < 20_000; round++) {
        const reads = Array.from({ length: 3 }, () => store.text("config/shop/limits.json"));
        await Promise.all([...reads, store.put("counters/visits", String(round))]);
    }

    for (const view of VIEWS) {
        await open(page, routes[view] ?? `#/${view}`);
        if (view === "entries") await expect(editor(page)).toBeVisible();
        if (view === "history") await expect(page.getByRole("textbox", { name: "Changes of" })).toBeVisible();
        await pictures(page, view);
    }
});

// One embedded node is enough for these pictures.
base("the pages of busy caches are accessible in light, in dark and at 400 px", async ({ page, store, logIn }) => {
    await fillCaches(store, page);
    await logIn(page, "#/caches");
    await expect(page.getByText("fell at")).toBeVisible();
    await pictures(page, "caches-busy", LOW);

    await page.getByRole("link", { name: "prices" }).click();
    await expect(page.getByRole("table", { name: "Instances" })).toBeVisible();
    await pictures(page, "cache", LOW);
    await page.unrouteAll({ behavior: "wait" });
});
