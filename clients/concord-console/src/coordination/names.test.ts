import { expect, test } from "vitest";
import { decodeName, encodeName } from "./names";

test.each([
    ["report", "report"],
    ["orders/42", "orders~2F42"],
    ["a+b@example.org", "a~2Bb@example.org"],
    ["müller", "m~C3~BCller"],
    ["..", "~2E."],
    ["_a_", "~5Fa_"],
    ["50% ~2F", "50~25~20~7E2F"],
])("the name %s is %s in keys", (name, encoded) => {
    expect(encodeName(name)).toBe(encoded);
    expect(decodeName(encoded)).toBe(name);
});

test.each(["", "my lock", "~FF", "~41", "a~2f", "50%"])("'%s' is the form of no name", (text) => {
    expect(decodeName(text)).toBeUndefined();
});
