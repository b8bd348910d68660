import { expect, test } from "vitest";
import { contentOf, draftOf, type RuleContent } from "./draft";

test("a rule survives its form", () => {
    const rule: RuleContent = {
        groups: ["cn=staff,dc=acme", " padded "],
        subjects: ["letter from home", { subject: "bob", issuer: "Acme Login" }],
        anybody: false,
        grants: [{ namespace: "*", key: "tenants/{claim:tenant}/**", verbs: ["read"] }],
    };

    expect(contentOf(draftOf(rule), rule)).toEqual(rule);
});

test("typed lines lose their spaces, and a subject can name its issuer", () => {
    const draft = { groups: " staff \n\n", subjects: "alice\nbob from https://idp", anybody: false, grants: [] };

    expect(contentOf(draft)).toMatchObject({
        groups: ["staff"],
        subjects: ["alice", { subject: "bob", issuer: "https://idp" }],
    });
});
