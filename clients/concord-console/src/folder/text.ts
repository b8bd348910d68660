import { hasSecret } from "../ui/Concealed";

const CONTEXT = 60;

/** Finds the first line with a text, ignoring case, and cuts a long line to the part around the match. */
export function matchIn(value: string, search: string) {
    const pattern = new RegExp(search.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "iu");
    const lines = value.split(/\r\n|\r|\n/);
    const index = lines.findIndex((line) => pattern.test(line));
    const line = lines[index] ?? "";
    const match = pattern.exec(line);
    if (!match) return undefined;
    const before = line.slice(0, match.index).trimStart();
    const after = line.slice(match.index + match[0].length);
    // The value of a name can begin on the next line.
    const opener = lines.slice(0, index).findLast((other) => other.trim() && other.search(/\S/) < line.search(/\S/));
    return {
        number: lines.length > 1 ? index + 1 : undefined,
        others: lines.filter((other) => pattern.test(other)).length - 1,
        secret: hasSecret(line) || hasSecret(opener ?? "") || value.includes("PRIVATE KEY-----"),
        before: before.length > CONTEXT ? `…${before.slice(-CONTEXT)}` : before,
        text: match[0],
        after: after.length > CONTEXT ? `${after.slice(0, CONTEXT)}…` : after,
    };
}
