import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { defineConfig } from "vitest/config";

const outDir = "target/classes/io/concord/console";

/** Writes a compressed copy beside each file, so that the server never compresses. */
function compress() {
    for (const file of readdirSync(outDir, { recursive: true, withFileTypes: true }).filter((file) => file.isFile())) {
        const path = join(file.parentPath, file.name);
        writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level: 9 }));
    }
}

export default defineConfig({
    // Relative addresses work behind a proxy with any path prefix.
    base: "./",
    build: { outDir, assetsInlineLimit: 0, chunkSizeWarningLimit: 600, license: { fileName: "licenses.txt" } },
    plugins: [{ name: "compress", apply: "build", writeBundle: compress }],
    server: { proxy: { "/v1": process.env.CONCORD_ENDPOINTS?.split(",")[0] ?? "http://127.0.0.1:9080" } },
    test: { include: ["src/**/*.test.ts"] },
});
