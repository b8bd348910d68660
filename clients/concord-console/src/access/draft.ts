import type { Schemas } from "../api/client";

type Subject = Schemas["Subject"];
export type RuleContent = Omit<Schemas["Rule"], "name" | "revision">;

/** A rule as its form has it. */
export interface Draft {
    groups: string;
    subjects: string;
    anybody: boolean;
    grants: Schemas["Grant"][];
}

/** Returns the lines that are not empty. Spaces around a typed name are dropped, but a `stored` name stays as it is. */
export function linesOf(text: string, stored: string[] = []): string[] {
    return text
        .split("\n")
        .map((line) => (stored.includes(line) ? line : line.trim()))
        .filter(Boolean);
}

function subjectLine(subject: Subject): string {
    return typeof subject === "string" ? subject : `${subject.subject} from ${subject.issuer}`;
}

function parseSubject(line: string): Subject {
    const [, subject, issuer] = /^(.+) from (\S+)$/.exec(line) ?? [];
    return subject && issuer ? { subject, issuer } : line;
}

export function draftOf({ groups, subjects, anybody, grants }: RuleContent): Draft {
    return { groups: groups.join("\n"), subjects: subjects.map(subjectLine).join("\n"), anybody, grants };
}

/** Returns the rule of a draft. A line that the user has not changed keeps the meaning that it has in `base`. */
export function contentOf({ groups, subjects, anybody, grants }: Draft, base?: RuleContent): RuleContent {
    const stored = new Map(base?.subjects.map((subject) => [subjectLine(subject), subject]));
    return {
        groups: linesOf(groups, base?.groups),
        subjects: linesOf(subjects, [...stored.keys()]).map((line) => stored.get(line) ?? parseSubject(line)),
        anybody,
        grants,
    };
}

export function granteesOf({ anybody, groups, subjects }: RuleContent): string[] {
    return [
        ...(anybody ? ["every caller"] : []),
        ...groups.map((group) => `group ${group}`),
        ...subjects.map((subject) => `subject ${subjectLine(subject)}`),
    ];
}

/** Returns a rule with one line for each grantee and grant, for a diff. */
export function textOf(rule: RuleContent): string {
    const grants = rule.grants.map(({ verbs, key, namespace }) => `may ${verbs.join(", ")} on ${key} in ${namespace}`);
    return [...granteesOf(rule), ...grants].join("\n");
}
