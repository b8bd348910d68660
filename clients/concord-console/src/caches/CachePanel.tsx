import { useState } from "preact/hooks";
import type { Schemas } from "../api/client";
import { Filter } from "../lists/Filter";
import { ItemTitle } from "../lists/ItemTitle";
import { usePermissions } from "../session/permissions";
import { Concealed, looksSecret } from "../ui/Concealed";
import { count, period, size } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href } from "../ui/route";
import { KeyList } from "./KeyList";
import { ALL_KEYS, useCaches } from "./namespaces";
import { ClearDialog } from "./RemoveDialogs";
import { Usage } from "./Usage";

/** One cache with its limits and keys. */
export function CachePanel({ namespace }: { namespace: string }) {
    const deletes = usePermissions().may("delete", namespace, ALL_KEYS);
    const caches = useCaches([namespace]);
    const [clearing, setClearing] = useState(false);
    const cache = caches.data?.[0];
    // The keys of such a cache are often the ids of sessions, or the tokens themselves.
    const hasSecretKeys = /session/i.test(namespace) || looksSecret(namespace);
    return (
        <section class="card">
            <header>
                <ItemTitle list="Caches" address={href("caches")} name={namespace} />
                {cache && (
                    <Filter
                        label="Key or value contains"
                        addressOf={(filter) => href("caches", { namespace, filter })}
                    />
                )}
                {deletes && !!cache?.entries && (
                    <button class="danger" onClick={() => setClearing(true)}>
                        Clear
                    </button>
                )}
            </header>
            <Loaded query={caches}>
                {() =>
                    cache ? (
                        <>
                            <Limits {...cache} />
                            <Concealed when={hasSecretKeys && cache.entries > 0} what="keys">
                                <KeyList namespace={namespace} />
                            </Concealed>
                        </>
                    ) : (
                        <Empty title="This cache does not exist" />
                    )
                }
            </Loaded>
            {clearing && cache && <ClearDialog cache={cache} onClose={() => setClearing(false)} />}
        </section>
    );
}

function Limits({ entries, maxEntries, bytes, maxBytes, defaultTtl }: Schemas["Namespace"]) {
    return (
        <dl class="facts padded">
            <div>
                <dt>Entries</dt>
                <dd>
                    <Usage label="Entries" used={entries} limit={maxEntries} format={count} />
                </dd>
            </div>
            <div>
                <dt>Size</dt>
                <dd>
                    <Usage label="Size" used={bytes} limit={maxBytes} format={size} />
                </dd>
            </div>
            <div>
                <dt>Default time to live</dt>
                <dd>{defaultTtl ? period(defaultTtl) : "none"}</dd>
            </div>
        </dl>
    );
}
