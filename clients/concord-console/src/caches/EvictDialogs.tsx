import { useState } from "preact/hooks";
import type { operations } from "../../target/openapi";
import { api, body, type Schemas } from "../api/client";
import { hasCode } from "../api/failure";
import { ChangeDialog, type WriteHeaders } from "../ui/ChangeDialog";
import { TextField } from "../ui/Field";
import { counted, entries, visible } from "../ui/format";
import { Notice } from "../ui/Notice";
import type { Cache } from "./counts";

async function evict(target: operations["evictCached"]["parameters"]["query"], header: WriteHeaders): Promise<string> {
    // With less time, instances cannot look a key up, and drop all their values.
    const query = { ...target, timeout: "15s" };
    const { deleted, localInstances, widened, spared } = await body(
        api.POST("/v1/caches/evict", { params: { query, header } }),
    );
    return [
        deleted > 0 && `Evicted ${entries(deleted)} from the cluster.`,
        localInstances > 0 && `The eviction reached ${counted(localInstances, "instance")} with local values.`,
        deleted + localInstances === 0 && "No cached entry matched.",
        widened && "To be safe, all local values of the cache were dropped.",
        spared && `It kept ${entries(spared)} that no cache has written.`,
    ]
        .filter(Boolean)
        .join(" ");
}

const KINDS = {
    key: { label: "Key", hint: 'The arguments of the method, such as 4711 or (4711, "EUR")' },
    tag: { label: "Tag", hint: "The whole tag, such as customer:4711" },
};

/** Evicts a typed key or a tag. Without a namespace, it evicts the tag in all caches. */
export function EvictDialog({
    kind,
    namespace,
    onClose,
}: {
    kind: keyof typeof KINDS;
    namespace?: string;
    onClose: () => void;
}) {
    const [text, setText] = useState("");
    const [unfound, setUnfound] = useState<string>();
    const typed = text.trim();
    const isUnfound = unfound === typed;

    async function run(header: WriteHeaders) {
        try {
            return await evict(
                { namespace, [kind]: typed, exact: (kind === "key" && !isUnfound) || undefined },
                header,
            );
        } catch (error) {
            if (!hasCode(error, "conflict")) throw error;
            setUnfound(typed);
            return undefined;
        }
    }

    return (
        <ChangeDialog
            title={`Evict a ${kind}`}
            action={isUnfound ? "Evict anyway" : "Evict"}
            danger
            disabled={!typed}
            run={run}
            onClose={onClose}
        >
            <p>
                This removes the entries with the {kind} from{" "}
                {namespace ? <code>{visible(namespace)}</code> : <strong>all caches</strong>}, in the cluster and in
                each instance.
            </p>
            <TextField {...KINDS[kind]} autofocus value={text} onInput={setText} />
            {isUnfound && (
                <Notice kind="warn">
                    Nothing was evicted: the key was not found, or an instance did not answer. Check the key. If it is
                    right, evict it anyway, because an instance may be loading it. That can drop all local values of
                    this cache.
                </Notice>
            )}
        </ChangeDialog>
    );
}

export function EvictEntryDialog({
    entry: { namespace, key, storedKey },
    onClose,
}: {
    entry: Schemas["CachedEntry"];
    onClose: () => void;
}) {
    return (
        <ChangeDialog
            title="Evict the entry"
            action="Evict"
            danger
            run={(header) => evict({ namespace, "stored-key": storedKey }, header)}
            onClose={onClose}
        >
            <p>
                This removes <code>{visible(key)}</code> from <code>{visible(namespace)}</code>, in the cluster and in
                each instance.
            </p>
            <p class="muted">
                JCache listeners get a removal. No <code>CacheWriter</code> is called.
            </p>
        </ChangeDialog>
    );
}

export function ClearDialog({ cache, onClose }: { cache: Cache; onClose: () => void }) {
    const { namespace } = cache;
    const [typed, setTyped] = useState("");
    return (
        <ChangeDialog
            title="Clear the cache"
            action="Clear"
            danger
            disabled={typed !== namespace}
            run={(header) => evict({ namespace, all: true }, header)}
            onClose={onClose}
        >
            <p>
                <code>{visible(namespace)}</code> has {entries(cache.entries)} in the cluster and{" "}
                {counted(cache.localEntries, "value")} in instances. Its settings stay.
            </p>
            <Notice kind="warn">The applications must load each value again, so their database may get busy.</Notice>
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
