import { DEFAULT_NAMESPACE } from "../api/entries";
import { type Draft, useDraft } from "../entries/drafts";
import { nameOf, type Permissions, usePermissions } from "../session/permissions";
import { TextField } from "../ui/Field";
import { Notice } from "../ui/Notice";
import { go } from "../ui/route";
import { flagsAt } from "./flag";
import { FlagEditor } from "./FlagEditor";

const OFF = `{
  "description": "",
  "state": "ENABLED",
  "variants": { "on": true, "off": false },
  "defaultVariant": "off"
}
`;

/** Returns how the key of a new flag begins; undefined if the user may create none. */
export function beginningOfNewFlag(user: Permissions, prefix: string): string | undefined {
    return user
        .readable(DEFAULT_NAMESPACE, prefix)
        .filter((part) => part.key === undefined && user.may("write", DEFAULT_NAMESPACE, part))
        .map(nameOf)[0];
}

export function NewFlag({ prefix, beginning }: { prefix: string; beginning: string }) {
    const [typed, setDraft] = useDraft(flagsAt(prefix, { new: "flag" }));
    const draft: Draft = typed ?? {
        base: null,
        key: beginning,
        content: { value: OFF, contentType: "application/json", tags: [] },
        ttl: "",
    };
    const name = draft.key.slice(prefix.length);
    const allowed = usePermissions().may(["read", "write"], DEFAULT_NAMESPACE, { key: draft.key });

    function leave(address: string) {
        setDraft();
        go(address);
    }

    return (
        <section class="card">
            <header>
                <h2>New flag</h2>
            </header>
            <div class="stack padded flag-section">
                <TextField
                    label="Name"
                    autofocus
                    placeholder="new-checkout"
                    value={name}
                    onInput={(text) => setDraft({ ...draft, key: prefix + text })}
                    hint="Applications ask for the flag by this name. With the definition below, it begins off for all users."
                />
                {name && !allowed && <Notice kind="warn">You may not create a flag with this name.</Notice>}
            </div>
            <FlagEditor
                prefix={prefix}
                draft={draft}
                hasName={allowed && name !== "" && draft.key !== beginning}
                onChange={setDraft}
                onDiscard={() => leave(flagsAt(prefix))}
                onSaved={() => leave(flagsAt(prefix, { flag: name }))}
            />
        </section>
    );
}
