// Copies the OpenAPI document without the permission for unknown members, so that tsc finds a misspelled member.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";

const text = readFileSync("../../concord-server-war/src/main/resources/META-INF/openapi.yaml", "utf8");
mkdirSync("target", { recursive: true });
writeFileSync("target/openapi.yaml", text.replace(/^ *additionalProperties: true$/gm, ""));
