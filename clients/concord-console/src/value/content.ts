import type { components } from "../../target/openapi";
import { charsetOf, UTF_8 } from "./charset";

type Entry = components["schemas"]["Entry"];

export type Bytes = Uint8Array<ArrayBuffer>;

/** A value: text if it survives editing in its character set, otherwise bytes. */
export type Value = string | Bytes;

/** What a save writes, beside the time to live. */
export interface Content {
    value: Value;
    contentType: string;
    tags: string[];
}

export type Language = "text" | "json" | "yaml" | "properties";

// eslint-disable-next-line no-control-regex -- Control characters tell bytes from text.
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f\ufffe]/;

/** Encodes a text in the character set of the content type. Throws if that lacks a character. */
export function toBytes(value: Value, contentType = ""): Bytes {
    return typeof value === "string" ? charsetOf(contentType).encode(value) : value;
}

/** Returns the bytes to store. If the character set lacks a character, it returns the reason, and UTF-8 for display. */
export function bytesOf({ value, contentType }: Content): { bytes: Bytes; refusal?: string } {
    try {
        return { bytes: toBytes(value, contentType) };
    } catch (error) {
        return { bytes: toBytes(value), refusal: (error as Error).message };
    }
}

/** Returns text if saving it gives the same bytes. A byte-order mark stays. */
export function fromBytes(bytes: Bytes, contentType: string): Value {
    try {
        const { decode, encode } = charsetOf(contentType);
        const text = decode(bytes);
        return !CONTROL.test(text) && isSameValue(encode(text), bytes) ? text : bytes;
    } catch {
        return bytes;
    }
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
export function encoded(value: Value, contentType: string): { encoding: "text" | "base64"; value: string } {
    return typeof value === "string" && charsetOf(contentType) === UTF_8
        ? { encoding: "text", value }
        : { encoding: "base64", value: toBase64(toBytes(value, contentType)) };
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

/** Returns whether a value has the format of the cache clients. They throw if it is saved as text. */
export const isCached = (contentType = "") => /^application\/vnd\.concord\.(value|long-key)$/.test(contentType);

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
