import { useState } from "preact/hooks";
import type { Schemas } from "../api/client";
import { ItemTitle } from "../lists/ItemTitle";
import { Checkbox, TextField } from "../ui/Field";
import { Empty } from "../ui/Notice";
import { accessAt } from "./audited";
import { contentOf, type Draft, draftOf, granteesOf, textOf } from "./draft";
import { GrantFields, NEW_GRANT } from "./GrantFields";
import { LinesField } from "./LinesField";
import { DeleteRule, SaveRule } from "./RuleDialogs";

interface Props {
    /** Missing for a new rule. */
    name?: string;
    rules: Schemas["Rule"][];
    reload: () => Promise<unknown>;
}

const EMPTY: Draft = { groups: "", subjects: "", anybody: false, grants: [NEW_GRANT] };

export function RuleForm({ name, rules, reload }: Props) {
    const [base] = useState(rules.find((rule) => rule.name === name));
    const [typedName, setTypedName] = useState(name ?? "");
    const [draft, setDraft] = useState(base ? draftOf(base) : EMPTY);
    const [dialog, setDialog] = useState<"save" | "delete">();
    const change = (part: Partial<Draft>) => setDraft({ ...draft, ...part });
    const content = contentOf(draft, base);
    const shared = { name: name ?? typedName.trim(), base, rules, reload, onClose: () => setDialog(undefined) };

    function obstacle() {
        if (!base && rules.some((rule) => rule.name === shared.name)) return "A rule has this name already.";
        if (granteesOf(content).length === 0) return "Name a group or a subject, or choose every caller.";
        if (draft.grants.length === 0) return "Add a grant.";
        if (draft.grants.some(({ verbs }) => verbs.length === 0)) return "Each grant needs a verb.";
        return base && textOf(base) === textOf(content) ? "No changes" : undefined;
    }

    function review(event: Event) {
        event.preventDefault();
        setDialog("save");
    }

    const title = <ItemTitle list="Rules" address={accessAt("rules")} name={name ?? "New rule"} />;
    if (name && !base) {
        return (
            <section class="card">
                <header>{title}</header>
                <Empty title="This rule does not exist" />
            </section>
        );
    }
    return (
        <>
            <form class="card" onSubmit={review}>
                <header>
                    {title}
                    {base && (
                        <button type="button" class="quiet danger" onClick={() => setDialog("delete")}>
                            Delete
                        </button>
                    )}
                </header>
                <div class="stack padded">
                    <div class="fields">
                        {!base && <TextField label="Name" required value={typedName} onInput={setTypedName} />}
                        <LinesField
                            label="Groups"
                            hint="One in each line"
                            value={draft.groups}
                            onInput={(groups) => change({ groups })}
                        />
                        <LinesField
                            label="Subjects"
                            hint="One in each line: alice, or alice from ISSUER"
                            value={draft.subjects}
                            onInput={(subjects) => change({ subjects })}
                        />
                    </div>
                    <Checkbox
                        label="Every caller with a valid token"
                        checked={draft.anybody}
                        onChange={(anybody) => change({ anybody })}
                    />
                    <GrantFields grants={draft.grants} onChange={(grants) => change({ grants })} />
                </div>
                <footer>
                    <span class="muted grow">{obstacle()}</span>
                    <a class="button" href={accessAt("rules")}>
                        Cancel
                    </a>
                    <button class="primary" disabled={obstacle() !== undefined}>
                        Review and save
                    </button>
                </footer>
            </form>
            {dialog === "save" && <SaveRule {...shared} content={content} />}
            {dialog === "delete" && <DeleteRule {...shared} />}
        </>
    );
}
