import { test as base, expect, type Page } from "@playwright/test";
import axe from "axe-core";
import { DevCluster, START_TIMEOUT_MILLIS } from "./dev";
import { Guard } from "./guard";
import { Store } from "./store";

export { expect };

interface Fixtures {
    /** The server, empty at the start of the test. */
    store: Store;
    guard: Guard;
    /** Opens a route such as `#/entries`, and logs in through the form. The default token is the administrator's. */
    logIn: (page: Page, route?: string, token?: string) => Promise<void>;
}

export const test = base.extend<Fixtures, { server: Store }>({
    server: [
        // eslint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
        ({}, provide) => {
            const { CONCORD_ENDPOINTS, CONCORD_TOKEN, CONCORD_AUDIT_FILE } = process.env;
            const endpoint = CONCORD_ENDPOINTS?.split(",")[0];
            return endpoint && CONCORD_TOKEN
                ? provide(new Store(endpoint, CONCORD_TOKEN, CONCORD_AUDIT_FILE))
                : DevCluster.run(provide);
        },
        { scope: "worker", timeout: START_TIMEOUT_MILLIS },
    ],
    store: async ({ server }, provide) => {
        await server.empty();
        await provide(server);
    },
    guard: [
        async ({ context, store }, provide) => {
            const guard = new Guard(store.token);
            guard.allow(store.endpoint);
            await guard.watch(context);
            await provide(guard);
            expect(guard.faults()).toEqual([]);
        },
        { auto: true },
    ],
    logIn: ({ store }, provide) =>
        provide(async (page, route = "", token = store.token) => {
            await page.goto(store.address(route));
            await enterToken(page, token);
            await expectLoggedIn(page);
        }),
});

export async function enterToken(page: Page, token: string) {
    await page.getByRole("textbox", { name: "Token" }).fill(token);
    await page.getByRole("button", { name: "Log in", exact: true }).click();
}

export async function expectLoggedIn(page: Page) {
    await expect(page.getByRole("button", { name: "Log out" })).toBeVisible();
}

/** Expects that axe finds nothing serious or critical. The debugger runs it, so the page keeps its CSP. */
export async function expectAccessible(page: Page) {
    await page.evaluate(axe.source);
    const { violations } = await page.evaluate(() =>
        (window as unknown as { axe: typeof axe }).axe.run({ preload: false, resultTypes: ["violations"] }),
    );
    const findings = violations
        .filter(({ impact }) => impact === "serious" || impact === "critical")
        .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}\n${node.failureSummary ?? ""}`));
    expect(findings).toEqual([]);
}
