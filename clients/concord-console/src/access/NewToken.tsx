import { useState } from "preact/hooks";
import { api, body, type Schemas } from "../api/client";
import { queries } from "../api/live";
import { ChangeDialog, type WriteHeaders } from "../ui/ChangeDialog";
import { Dialog } from "../ui/Dialog";
import { Field, TextField } from "../ui/Field";
import { Notice } from "../ui/Notice";
import { Time } from "../ui/Time";
import { linesOf } from "./draft";
import { GrantFields } from "./GrantFields";
import { LinesField } from "./LinesField";

/** Creates a token and shows it. Only this component has the token: it is in no cache and no address. */
export function NewToken({ onClose }: { onClose: () => void }) {
    const [name, setName] = useState("");
    const [lifetime, setLifetime] = useState("30d");
    const [groups, setGroups] = useState("");
    const [grants, setGrants] = useState<Schemas["Grant"][]>([]);
    const [created, setCreated] = useState<Schemas["TokenCreated"]>();

    async function run(header: WriteHeaders) {
        const wanted = { name: name.trim(), lifetime: lifetime.trim(), groups: linesOf(groups), grants };
        setCreated(await body(api.POST("/v1/tokens", { params: { header }, body: wanted })));
        return undefined;
    }

    if (created) return <Created {...created} onClose={onClose} />;
    return (
        <ChangeDialog title="New token" action="Create" wide withoutReason run={run} onClose={onClose}>
            <div class="fields">
                <TextField
                    label="Name"
                    hint="The author of its writes"
                    required
                    autofocus
                    value={name}
                    onInput={setName}
                />
                <TextField
                    label="Valid for"
                    hint="Such as 12h or 30d, at most 366d"
                    required
                    value={lifetime}
                    onInput={setLifetime}
                />
                <LinesField
                    label="Groups"
                    hint="One in each line, such as concord-reader"
                    value={groups}
                    onInput={setGroups}
                />
            </div>
            <GrantFields grants={grants} onChange={setGrants} />
        </ChangeDialog>
    );
}

function Created({ name, token, expires, onClose }: Schemas["TokenCreated"] & { onClose: () => void }) {
    const [copied, setCopied] = useState("");

    async function copy() {
        try {
            await navigator.clipboard.writeText(token);
            setCopied("Copied.");
        } catch {
            setCopied("The browser refuses to copy. Select the token and copy it.");
        }
    }

    function close() {
        void queries.invalidateQueries({ queryKey: ["tokens"] });
        onClose();
    }

    return (
        <Dialog title={`The token of ${name}`}>
            <Notice kind="warn">Copy the token now. Concord does not keep it, and cannot show it again.</Notice>
            <Field
                label="Token"
                hint={
                    <>
                        Valid until <Time at={expires} />
                    </>
                }
            >
                <textarea
                    class="mono lines"
                    readOnly
                    rows={7}
                    value={token}
                    onFocus={(event) => event.currentTarget.select()}
                />
            </Field>
            <div class="row end">
                <span class="muted grow" role="status">
                    {copied}
                </span>
                <button onClick={() => void copy()}>Copy</button>
                <button class="primary" onClick={close}>
                    Done
                </button>
            </div>
        </Dialog>
    );
}
