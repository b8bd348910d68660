import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { Store } from "./store";

const CONCORD = join(import.meta.dirname, "../../../../bin/concord");

async function freePort(): Promise<number> {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    await once(server.close(), "close");
    return port;
}

/** Runs `concord dev --embedded` in a temporary directory while `provide` runs. */
export async function withEmbedded(provide: (store: Store) => Promise<void>): Promise<void> {
    const data = mkdtempSync(join(tmpdir(), "concord-console-"));
    const dev = (...options: string[]) => promisify(execFile)(CONCORD, ["dev", ...options, "--data", data]);
    const port = await freePort();
    try {
        const { stdout } = await dev("--embedded", "--detach", "--http-port", String(port));
        const token = /CONCORD_TOKEN=(\S+)/.exec(stdout)?.[1] ?? "";
        await provide(new Store(`http://127.0.0.1:${port}`, token, join(data, "nodes/n1/logs/audit.jsonl")));
    } finally {
        await dev("stop");
        rmSync(data, { recursive: true });
    }
}
