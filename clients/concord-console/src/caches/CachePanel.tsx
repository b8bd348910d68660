import { useState } from "preact/hooks";
import type { Schemas } from "../api/client";
import { Filter } from "../lists/Filter";
import { ItemTitle } from "../lists/ItemTitle";
import { usePermissions } from "../session/permissions";
import { Concealed, looksSecret } from "../ui/Concealed";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href } from "../ui/route";
import { FIGURES } from "./figures";
import { KeyList } from "./KeyList";
import { LimitsDialog } from "./LimitsDialog";
import { ALL_KEYS, useCaches, useIsCache } from "./namespaces";
import { ClearDialog } from "./RemoveDialogs";

/** One namespace with its limits and keys. */
export function CachePanel({ namespace }: { namespace: string }) {
    const user = usePermissions();
    const deletes = user.may("delete", namespace, ALL_KEYS);
    const caches = useCaches([namespace]);
    const [clearing, setClearing] = useState(false);
    const [limiting, setLimiting] = useState(false);
    const cache = caches.data?.[0];
    const isCache = useIsCache(cache);
    // The keys of such a cache are often the ids of sessions, or the tokens themselves.
    const hasSecretKeys = /session/i.test(namespace) || looksSecret(namespace);
    return (
        <section class="card">
            <header>
                <ItemTitle list="Namespaces" address={href("caches")} name={namespace} />
                {cache && (
                    <Filter
                        label="Key or value contains"
                        addressOf={(filter) => href("caches", { namespace, filter })}
                    />
                )}
                {cache && user.may("write", namespace, ALL_KEYS) && (
                    <button onClick={() => setLimiting(true)}>Set limits</button>
                )}
                {deletes && (!!cache?.entries || isCache) && (
                    <button class="danger" onClick={() => setClearing(true)}>
                        Clear
                    </button>
                )}
            </header>
            <Loaded query={caches}>
                {() =>
                    cache ? (
                        <>
                            <Figures {...cache} />
                            {!!cache.subscribers && (
                                <p class="muted padded">
                                    Instances with local values: {cache.subscribers}. Those values are not shown here.
                                </p>
                            )}
                            <Concealed when={hasSecretKeys && cache.entries > 0} what="keys">
                                <KeyList isCache={isCache} namespace={namespace} />
                            </Concealed>
                        </>
                    ) : (
                        <Empty title="This namespace does not exist" />
                    )
                }
            </Loaded>
            {limiting && cache && <LimitsDialog existing={cache} onClose={() => setLimiting(false)} />}
            {clearing && cache && <ClearDialog isCache={isCache} cache={cache} onClose={() => setClearing(false)} />}
        </section>
    );
}

function Figures(cache: Schemas["Namespace"]) {
    return (
        <dl class="facts padded">
            {FIGURES.map(({ label, of }) => (
                <div key={label}>
                    <dt>{label}</dt>
                    <dd>{of(cache)}</dd>
                </div>
            ))}
        </dl>
    );
}
