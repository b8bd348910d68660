import { expect, test } from "vitest";
import { findMistake } from "./mistakes";

const check = (text: string, key = "config/shop/application-dev.yml") => findMistake(key, text, "yaml");

test.each(["limit:5", "a=1\r\nb=2", "limit:\u00a05", "5", "a: 1\n---\nlimit:5", "- a: 1"])(
    "%j has no properties",
    (text) => {
        expect(check(text)).toContain("has no properties");
    },
);

test.each(["", "# empty\n", "---\na: 1\n---\n", "{}", "\uFEFFa: 1"])("%j is valid configuration", (text) => {
    expect(check(text)).toBeUndefined();
});

test("other YAML can be a list", () => {
    expect(check("- a", "hosts.yaml")).toBeUndefined();
});

test("a mistake does not quote a secret", () => {
    expect(check("password: |hunter2")).toMatch(/^This is not valid YAML: line 1, column \d+$/);
});
