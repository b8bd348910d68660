import { expect, test } from "vitest";
import { Permissions } from "./permissions";

const readerOf = (...keys: string[]) =>
    new Permissions({
        subject: "bob",
        groups: [],
        admin: false,
        grants: keys.map((key) => ({ namespace: "default", key, verbs: ["read"] })),
    });

test("a prefix allows what is below it, in its namespace and with its verbs", () => {
    const bob = readerOf("shop/**");

    expect(bob.may("read", "default", { prefix: "shop/cart/" })).toBe(true);
    expect(bob.may("read", "default", { prefix: "shop" })).toBe(false);
    expect(bob.may("read", "other", { key: "shop/a" })).toBe(false);
    expect(bob.may(["read", "write"], "default", { key: "shop/a" })).toBe(false);
});

test("a key does not allow the prefix of the same name", () => {
    expect(readerOf("shop/").may("read", "default", { prefix: "shop/" })).toBe(false);
});

test("the readable parts are the largest ones, each once", () => {
    const bob = readerOf("shop/cart/**", "motd", "shop/**", "shop/**", "shop/", "motd");

    expect(bob.readable("default")).toEqual([{ key: "motd" }, { prefix: "shop/" }]);
    expect(bob.readable("default", "shop/cart/")).toEqual([{ prefix: "shop/cart/" }]);
    expect(bob.readable("default", "locks/")).toEqual([]);
});
