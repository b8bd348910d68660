import { type Node, parseTree } from "jsonc-parser";

/** Returns the member of a JSON object as a node, which knows its place in the text. */
export function member(object: Node, name: string): Node | undefined {
    return object.children?.findLast((property) => property.children?.[0]?.value === name)?.children?.[1];
}

export function sourceOf(node: Node, json: string): string {
    return json.slice(node.offset, node.offset + node.length);
}

/**
 * Rewrites an answer so that each embedded JSON value is a string with the stored text.
 * `JSON.parse` would round its long numbers and reorder its numeric names.
 */
export function withValuesAsText(json: string): string {
    const root = json.includes('"encoding":"json"') ? parseTree(json) : undefined;
    let rewritten = "";
    let copied = 0;
    const visit = (node: Node) => {
        const value = node.type === "object" && member(node, "encoding")?.value === "json" && member(node, "value");
        if (!value) {
            node.children?.forEach(visit);
            return;
        }
        const original = member(node, "original");
        rewritten += json.slice(copied, value.offset);
        rewritten += original ? sourceOf(original, json) : JSON.stringify(sourceOf(value, json));
        copied = value.offset + value.length;
    };
    if (root) visit(root);
    return rewritten + json.slice(copied);
}
