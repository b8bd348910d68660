import { expect, test } from "vitest";
import { parseInstance } from "./instance";

test("metadata keeps the text of its numbers", () => {
    expect(
        parseInstance('{"address":"fd00::7","port":80,"metadata":{"zone":"a","build":12345678901234567890}}'),
    ).toEqual({
        endpoint: "[fd00::7]:80",
        metadata: [
            ["zone", "a"],
            ["build", "12345678901234567890"],
        ],
    });
});

test.each(["", "up", "[1]", '{"port":80}'])("the value '%s' is no instance", (value) => {
    expect(parseInstance(value)).toBeUndefined();
});
