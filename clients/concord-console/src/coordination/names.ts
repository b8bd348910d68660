/** Returns the form of a name in keys and paths: `orders/42` is `orders~2F42`. */
export function encodeName(name: string): string {
    return Array.from(new TextEncoder().encode(name), (byte, index) => {
        const character = String.fromCharCode(byte);
        const kept = index === 0 ? /[A-Za-z0-9]/ : /[\w.:@-]/;
        return kept.test(character) ? character : `~${byte.toString(16).toUpperCase().padStart(2, "0")}`;
    }).join("");
}

/** Returns the name that a part of a key stands for. Undefined if no name has this form, as in a key that was written by hand. */
export function decodeName(text: string): string | undefined {
    try {
        const name = decodeURIComponent(text.replaceAll("~", "%"));
        return name && encodeName(name) === text ? name : undefined;
    } catch {
        return undefined;
    }
}
