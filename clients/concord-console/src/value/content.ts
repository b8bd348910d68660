import type { components } from "../../target/openapi";

type Entry = components["schemas"]["Entry"];

export type Bytes = Uint8Array<ArrayBuffer>;

/** A value: text if it survives editing as UTF-8, otherwise bytes. */
export type Value = string | Bytes;

/** What a save writes, beside the time to live. */
export interface Content {
    value: Value;
    contentType: string;
    tags: string[];
}

export type Language = "text" | "json" | "yaml" | "properties";

// eslint-disable-next-line no-control-regex -- Control characters tell bytes from text.
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;

export function toBytes(value: Value): Bytes {
    return typeof value === "string" ? new TextEncoder().encode(value) : value;
}

/** Returns text if the bytes are UTF-8, and mean the same in the charset of the content type. A byte-order mark stays. */
export function fromBytes(bytes: Bytes, contentType: string): Value {
    try {
        const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
        return CONTROL.test(text) || (!isUtf8(contentType) && text.length < bytes.length) ? bytes : text;
    } catch {
        return bytes;
    }
}

function isUtf8(contentType: string): boolean {
    return !/charset\s*=/i.test(contentType) || /charset\s*=\s*"?utf-?8/i.test(contentType);
}

export function toBase64(bytes: Bytes): string {
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** Returns the content of an entry that was read with its value. */
export function contentOf({
    value,
    encoding,
    contentType,
    tags = [],
}: Pick<Entry, "value" | "encoding" | "contentType" | "tags">): Content {
    const text = value as string;
    const bytes =
        encoding === "base64" ? Uint8Array.from(atob(text), (character) => character.charCodeAt(0)) : toBytes(text);
    return { value: fromBytes(bytes, contentType), contentType, tags };
}

/** Returns a value as the members of a JSON request. */
export function encoded(value: Value): { encoding: "text" | "base64"; value: string } {
    return typeof value === "string" ? { encoding: "text", value } : { encoding: "base64", value: toBase64(value) };
}

export function isSameValue(a: Value, b: Value): boolean {
    if (typeof a === "string" || typeof b === "string") return a === b;
    return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

export function isSameContent(a: Content, b: Content): boolean {
    return (
        isSameValue(a.value, b.value) &&
        a.contentType === b.contentType &&
        JSON.stringify(a.tags) === JSON.stringify(b.tags)
    );
}

/** Chooses the highlighting by the content type, or else by the end of the key. */
export function languageOf(key: string, contentType: string): Language {
    const [, name] =
        /[/+-](json|ya?ml|properties)\s*(;|$)/i.exec(contentType) ?? /\.(json|ya?ml|properties|env)$/i.exec(key) ?? [];
    if (!name) return "text";
    return /json/i.test(name) ? "json" : /ya?ml/i.test(name) ? "yaml" : "properties";
}

/** Returns the content type for a new entry with this key. */
export function contentTypeFor(key: string): string {
    const types = {
        text: "text/plain; charset=utf-8",
        json: "application/json",
        yaml: "application/yaml",
        properties: "text/x-java-properties",
    };
    return types[languageOf(key, "")];
}

/** Returns the line end of the texts if all their lines have CRLF. Otherwise a CR is an ordinary, visible character. */
export function lineEndOf(...texts: string[]): "\r\n" | "\n" {
    return texts.some((text) => text.includes("\r\n")) && !texts.some((text) => /(?<!\r)\n/.test(text)) ? "\r\n" : "\n";
}
