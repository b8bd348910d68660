import { type Node, parseTree } from "jsonc-parser";
import { member, sourceOf } from "../api/exact";

interface Instance {
    endpoint: string;
    metadata: [name: string, text: string][];
}

/** Reads the value of an instance. Numbers keep their text. Undefined for a value without an address. */
export function parseInstance(json: string): Instance | undefined {
    const root = parseTree(json);
    const textOf = (node?: Node) => (!node ? "" : node.type === "string" ? String(node.value) : sourceOf(node, json));
    const address = root?.type === "object" && textOf(member(root, "address"));
    if (!address) return undefined;
    const metadata = member(root, "metadata");
    const properties = (metadata?.type === "object" && metadata.children) || [];
    return {
        endpoint: `${/^[^[].*:|^:/.test(address) ? `[${address}]` : address}:${textOf(member(root, "port"))}`,
        metadata: properties.map(({ children }) => [textOf(children?.[0]), textOf(children?.[1])]),
    };
}
