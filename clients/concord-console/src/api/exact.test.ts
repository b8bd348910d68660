import { expect, test } from "vitest";
import { withValuesAsText } from "./exact";

const valuesOf = (...entries: string[]) =>
    (JSON.parse(withValuesAsText(`{"entries":[${entries.join()}]}`)) as { entries: { value: unknown }[] }).entries.map(
        ({ value }) => value,
    );

test.each([
    '{"id":12345678901234567890}',
    "1.10",
    '{"b":1,"2":2}',
    '"text"',
    "null",
    '{"encoding":"json","value":1e3}',
])("the JSON value %s keeps its text", (stored) => {
    expect(valuesOf(`{"value":${stored},"encoding":"json"}`, `{"encoding":"json","value":${stored}}`)).toEqual([
        stored,
        stored,
    ]);
});

test("the original text overrides the embedded value", () => {
    expect(
        valuesOf('{"value":[1],"encoding":"json","original":"[ 1 ]\\r\\n"}', '{"value":"a","encoding":"text"}'),
    ).toEqual(["[ 1 ]\r\n", "a"]);
});
