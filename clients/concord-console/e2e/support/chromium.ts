import type { LaunchOptions } from "@playwright/test";

const ARGUMENTS = [
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
];

export function launchOptions(): LaunchOptions {
    return { executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: ARGUMENTS };
}
