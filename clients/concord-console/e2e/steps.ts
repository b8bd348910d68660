import type { Page } from "@playwright/test";
import { expect } from "./support/fixtures";

export const entryAt = (key: string) => `#/entries?key=${encodeURIComponent(key)}`;
export const folderAt = (prefix: string) => `#/entries?prefix=${encodeURIComponent(prefix)}`;

export const editor = (page: Page) => page.getByRole("textbox", { name: "Value" });
export const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Types at the beginning or the end of the value. */
export async function type(page: Page, where: "Home" | "End", text: string) {
    await editor(page).press(`ControlOrMeta+${where}`);
    await page.keyboard.type(text);
}

/** Presses the button of the open dialog, and awaits its success. */
export async function confirm(page: Page, name: string) {
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("button", { name, exact: true }).click();
    await expect(dialog).toBeHidden();
}

export async function save(page: Page, reason = "") {
    await button(page, "Review and save").click();
    await page.getByLabel("Reason").fill(reason);
    await confirm(page, "Save");
}

export function chooseFile(page: Page, name: string, content: string | Buffer) {
    return page.getByLabel("Files").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(content) });
}
