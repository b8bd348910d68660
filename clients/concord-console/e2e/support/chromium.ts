import type { LaunchOptions } from "@playwright/test";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join, relative } from "node:path";

const NAMES = ["chromium", "chromium-browser", "google-chrome"];
const ON_MACOS = ["Chromium", "Google Chrome"].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
const ADVICE = "Install Chromium or Chrome, or set the variable CHROMIUM to its path.";

const CACHE = join(import.meta.dirname, "../../node_modules/.cache/chromium");
const LAUNCHER = join(CACHE, "chromium");
const BINARY = "usr/lib/chromium/chromium";

/** Without these, Chromium calls its vendor's hosts. */
const ARGUMENTS = [
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
];

/** Keeps all files of apt in the cache. The system's hooks would change the system. */
const APT_SETTINGS = `
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
Dir::State::Lists "${CACHE}/apt/lists";
Dir::State::extended_states "${CACHE}/apt/extended_states";
Dir::Cache "${CACHE}/apt";
Dir::Cache::Archives "${CACHE}/apt/archives";
Dir::Log "${CACHE}/apt";
Debug::NoLocking "true";
Acquire::Retries "3";
`;

const FONT_SETTINGS = `<fontconfig>
  <dir prefix="relative">root/usr/share/fonts</dir>
  <dir>/usr/share/fonts</dir>
  <cachedir>${CACHE}/fonts</cachedir>
  <alias><family>monospace</family><prefer><family>Liberation Mono</family></prefer></alias>
  <alias><family>sans-serif</family><prefer><family>Liberation Sans</family></prefer></alias>
  <alias><family>sans</family><prefer><family>Liberation Sans</family></prefer></alias>
</fontconfig>
`;

/** Starts the machine's Chromium. If a Debian system has none, the first call downloads it. */
export function launchOptions(): LaunchOptions {
    const installed = [...NAMES.flatMap(onPath), ...ON_MACOS, LAUNCHER].find((path) => existsSync(path));
    return { executablePath: process.env.CHROMIUM ?? installed ?? download(), args: ARGUMENTS };
}

function onPath(name: string): string[] {
    return (process.env.PATH ?? "").split(delimiter).map((directory) => join(directory, name));
}

/** Unpacks Debian's Chromium, a font and the libraries that the system lacks into the cache. It needs no root. */
function download(): string {
    if (!onPath("apt-get").some((path) => existsSync(path)))
        throw new Error(`The console's tests need Chromium. ${ADVICE}`);
    console.log(`Downloading Debian's Chromium into ${CACHE} ...`);
    const [root, apt] = [join(CACHE, "root"), join(CACHE, "apt")];
    rmSync(CACHE, { recursive: true, force: true });
    for (const directory of ["lists", "archives"]) mkdirSync(join(apt, directory, "partial"), { recursive: true });
    writeFileSync(join(apt, "apt.conf"), APT_SETTINGS);

    const aptGet = (line: string) => run("apt-get", "-qq", "-c", join(apt, "apt.conf"), ...line.split(" "));
    try {
        aptGet("update");
    } catch {
        // One broken source fails the update, but another one may have Chromium.
    }
    try {
        aptGet("install --download-only --no-install-recommends chromium fonts-liberation");
        for (const file of readdirSync(join(apt, "archives")).filter((name) => name.endsWith(".deb")))
            run("dpkg-deb", "--extract", join(apt, "archives", file), root);
    } catch (cause) {
        throw new Error(`The console's tests need Chromium, and apt-get cannot download it. ${ADVICE}`, { cause });
    }
    if (!existsSync(join(root, BINARY))) throw new Error(`This system's package has no /${BINARY}. ${ADVICE}`);
    rmSync(apt, { recursive: true });

    writeFileSync(join(CACHE, "fonts.conf"), FONT_SETTINGS);
    // The launcher comes last, so it marks a complete download.
    writeFileSync(LAUNCHER, launcher(root), { mode: 0o755 });
    return LAUNCHER;
}

function run(program: string, ...words: string[]) {
    execFileSync(program, words, { stdio: ["ignore", "inherit", "inherit"] });
}

function launcher(root: string): string {
    const libraries = readdirSync(root, { recursive: true, withFileTypes: true })
        .filter(({ name }) => /^lib.*\.so/.test(name))
        .map(({ parentPath }) => `$root/${relative(root, parentPath)}`);
    return `#!/bin/sh
root=\${0%/*}/root
export LD_LIBRARY_PATH="${[...new Set(libraries)].join(":")}" FONTCONFIG_FILE="\${0%/*}/fonts.conf"
exec "$root/${BINARY}" "$@"
`;
}
