import { expect, test } from "vitest";
import { parseCount, parseSize, textsOf } from "./limits";

test.each([0, 1, 1025, 5_000_000, 3 * 2 ** 29])("a limit of %d bytes survives the form", (maxBytes) => {
    expect(parseSize(textsOf({ maxBytes }).size)).toBe(maxBytes);
});

test.each(["64", "-1 MiB", "1,5 GiB", "1 mile", "99999999999 GiB"])("%s is no size", (text) => {
    expect(parseSize(text)).toBeUndefined();
});

test.each(["-1", "10.000", "1,5", "1e3"])("%s is no count", (text) => {
    expect(parseCount(text)).toBeUndefined();
});
