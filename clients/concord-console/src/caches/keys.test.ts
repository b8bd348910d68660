import { expect, test } from "vitest";
import { readableKey } from "./keys";

const SIMPLE_KEY =
    "j:rO0ABXNyAC9vcmcuc3ByaW5nZnJhbWV3b3JrLmNhY2hlLmludGVyY2VwdG9yLlNpbXBsZUtleYQ4_9vS5-NwAgABWwAGcGFyYW1z";

test.each([
    ["s:alice", "alice", "String"],
    ["s:", '""', "String"],
    ["s:a~,(b", "a~,(b", "String"],
    ["l:9007199254740993", "9007199254740993", "Long"],
    ["d:-0x1.8p1", "-3", "Double"],
    ["d:0x1.999999999999ap-4", "0.1", "Double"],
    ["f:0x1.99999ap-4", "0.1", "Float"],
    ["d:NaN", "NaN", "Double"],
    ["T:2026-11-25T02:47:00Z", "2026-11-25T02:47:00Z", "Instant"],
    ["e:com.acme.Books$Shelf:NEW", "Shelf.NEW", "enum"],
    ["r:com.acme.Order(s:alice,l:7)", 'Order("alice", 7)', "record"],
    ["a:(s:a~,b~)~~,0:)", '["a,b)~", null]', "List"],
    ["p:(s:a,i:1,s:b,k:(i:2))", '{"a"=1, "b"={2}}', "Map"],
    ["o:()", "Optional[]", "Optional"],
    ["q:(a:(l:1,l:2),s:de)", '([1, 2], "de")', "SimpleKey"],
    ["#:47DEQpj8HBSa-_TImW-5JCeuQeRkm5NMpJWZG3hSuFU", "digest 47DEQpj8HBSa…", "long key"],
    ["a:(s:shop,#:47DEQpj8HBSa-_TImW)", '["shop", digest 47DEQpj8HBSa…]', "List"],
    [SIMPLE_KEY, "serialized SimpleKey", "Java serialization"],
    ["j:rO0ABXNy!", "serialized object", "Java serialization"],
])("%s reads as %s", (key, text, type) => {
    expect(readableKey(key)).toEqual({ text, type });
});

test.each([
    "alice",
    "config/shop",
    "?:1",
    "a:(i:1",
    "a:(i:1))",
    "a:(x)",
    "r:com.acme.Order",
    "a:(".repeat(200) + ")".repeat(200),
])("a key that no client has written stays as it is (%#)", (key) => {
    expect(readableKey(key)).toEqual({ text: key });
});
