import { useState } from "preact/hooks";
import { api, body, type Schemas } from "../api/client";
import { ChangeDialog, type WriteHeaders } from "../ui/ChangeDialog";
import { TextField } from "../ui/Field";
import { entries, size, visible } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Undoable } from "../value/Undoable";
import { readableKey } from "./keys";
import { ALL_KEYS } from "./namespaces";

interface Props {
    isCache: boolean;
    onClose: () => void;
}

/** Deletes all keys as a range: a path cannot carry every name, and the namespace must stay for the clients that use it. */
export function ClearDialog({ cache, isCache, onClose }: Props & { cache: Schemas["Namespace"] }) {
    const { namespace } = cache;
    const noun = isCache ? "cache" : "namespace";
    const [typed, setTyped] = useState("");
    async function run(header: WriteHeaders) {
        const answer = await body(api.DELETE("/v1/kv", { params: { query: { namespace, ...ALL_KEYS }, header } }));
        const local = cache.subscribers ? " and all local values" : "";
        return `Removed ${entries((answer as Schemas["RangeDeleted"]).deleted)}${local} from ${namespace}.`;
    }
    return (
        <ChangeDialog
            title={`Clear the ${noun}`}
            action="Clear"
            danger
            disabled={typed !== namespace}
            run={run}
            onClose={onClose}
        >
            <p>
                This removes <strong>{entries(cache.entries)}</strong> ({size(cache.bytes)}) from{" "}
                <code>{visible(namespace)}</code> for all applications. The {noun} and its limits stay.
                {!!cache.subscribers && " Each instance also drops its local values."}
            </p>
            {isCache && (
                <Notice kind="warn">
                    JCache listeners get a removal for each entry, unlike after <code>clear()</code>. No{" "}
                    <code>CacheWriter</code> is called.
                </Notice>
            )}
            <Undoable place={{ namespace, prefix: "" }} />
            <TextField
                label="Type the name to confirm"
                autofocus
                placeholder={namespace}
                value={typed}
                onInput={setTyped}
            />
        </ChangeDialog>
    );
}

export function EvictDialog({ namespace, name, isCache, onClose }: Props & { namespace: string; name: string }) {
    const { text, type } = isCache ? readableKey(name) : { text: name };
    const action = isCache ? "Evict" : "Delete";
    async function run(header: WriteHeaders) {
        const { response } = await api.DELETE("/v1/kv", { params: { query: { namespace, key: name }, header } });
        return response.headers.get("Concord-Deleted") === "0" ? "The entry was gone already." : "Removed the entry.";
    }
    return (
        <ChangeDialog title={`${action} the key`} action={action} danger run={run} onClose={onClose}>
            <p>
                This removes <code>{visible(text)}</code> {type && `(${type}) `}from <code>{visible(namespace)}</code>{" "}
                for all applications.
            </p>
            {isCache && (
                <p class="muted">
                    JCache listeners get a removal. No <code>CacheWriter</code> is called.
                </p>
            )}
            <Undoable place={{ namespace, key: name }} />
        </ChangeDialog>
    );
}
