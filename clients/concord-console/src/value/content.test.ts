import { expect, test } from "vitest";
import { contentOf, fromBytes, languageOf, lineEndOf, toBase64, toBytes } from "./content";

test.each(["", "   ", "\uFEFFa=1\r\n", "✈ 配置\r", "a\tb\n\n"])("the text %j survives", (text) => {
    expect(contentOf({ value: toBase64(toBytes(text)), encoding: "base64", contentType: "text/plain" }).value).toBe(
        text,
    );
});

test.each([
    [[0xff, 0x41], "text/plain"],
    [[0x41, 0x00], "text/plain"],
    [[0xc3, 0xa4], "text/plain; charset=ISO-8859-1"],
])("the bytes %j of %s stay bytes", (numbers, contentType) => {
    expect(fromBytes(Uint8Array.from(numbers), contentType)).toEqual(Uint8Array.from(numbers));
});

test.each([
    ["a", "application/merge-patch+json; charset=utf-8", "json"],
    ["application.yml", "text/plain", "yaml"],
    ["a.json", "text/x-java-properties", "properties"],
    ["json", "text/plain", "text"],
])("the key %s with %s is highlighted as %s", (key, contentType, language) => {
    expect(languageOf(key, contentType)).toBe(language);
});

test("CRLF is the line end only if all lines have it", () => {
    expect([lineEndOf("a\r\nb"), lineEndOf("a\r\nb\n"), lineEndOf("a\r\n", "a\n"), lineEndOf("a")]).toEqual([
        "\r\n",
        "\n",
        "\n",
        "\n",
    ]);
});
