import { History, Plus } from "lucide-preact";
import { useState } from "preact/hooks";
import { DEFAULT_NAMESPACE } from "../api/entries";
import { historyAt } from "../entries/place";
import { usePermissions } from "../session/permissions";
import { visible } from "../ui/format";
import { Empty } from "../ui/Notice";
import { go, useRoute } from "../ui/route";
import { DEFAULT_PREFIX, flagsAt } from "./flag";
import { FlagList } from "./FlagList";
import { FlagPage } from "./FlagPage";
import "./flags.css";
import { beginningOfNewFlag, NewFlag } from "./NewFlag";

/** The feature flags below a prefix, one of them, or a new one. */
export function FlagsView() {
    const user = usePermissions();
    const route = useRoute();
    const prefix = route.get("prefix") || DEFAULT_PREFIX;
    const name = route.get("flag");
    const beginning = beginningOfNewFlag(user, prefix);
    const isNew = route.get("new") !== undefined && beginning !== undefined;

    if (!name && !isNew) return <AllFlags key={prefix} prefix={prefix} search={route.get("search") ?? ""} />;
    return (
        <>
            <h1>
                <a class="flag-back" href={flagsAt(prefix)}>
                    Flags
                </a>
            </h1>
            {!name ? (
                <NewFlag key={prefix} prefix={prefix} beginning={beginning ?? prefix} />
            ) : user.may("read", DEFAULT_NAMESPACE, { key: prefix + name }) ? (
                <FlagPage key={prefix + name} prefix={prefix} name={name} context={route.get("context")} />
            ) : (
                <section class="card">
                    <Empty title={`You may not read the flag ${visible(name)}`} />
                </section>
            )}
        </>
    );
}

function AllFlags({ prefix, search }: { prefix: string; search: string }) {
    const user = usePermissions();
    const [typedPrefix, setTypedPrefix] = useState(prefix);
    const namespace = DEFAULT_NAMESPACE;

    function changePrefix(event: Event) {
        event.preventDefault();
        go(flagsAt(typedPrefix || DEFAULT_PREFIX));
    }

    return (
        <>
            <div class="row">
                <h1 class="grow">Flags</h1>
                {user.may("read", namespace, { prefix }) && (
                    <a class="button" href={historyAt({ namespace, prefix })}>
                        <History /> History
                    </a>
                )}
                {beginningOfNewFlag(user, prefix) !== undefined && (
                    <a class="button primary" href={flagsAt(prefix, { new: "flag" })}>
                        <Plus /> New flag
                    </a>
                )}
            </div>
            <section class="card flag-list">
                <header>
                    <Filter prefix={prefix} search={search} />
                    <span class="grow" />
                    <form onSubmit={changePrefix}>
                        <label class="row muted">
                            Prefix
                            <input
                                class="mono"
                                size={10}
                                autocapitalize="off"
                                spellcheck={false}
                                value={typedPrefix}
                                onInput={(event) => setTypedPrefix(event.currentTarget.value)}
                            />
                        </label>
                    </form>
                </header>
                {user.readable(namespace, prefix).length > 0 ? (
                    <FlagList prefix={prefix} search={search} />
                ) : (
                    <Empty title={`You may not read flags below ${visible(prefix)}`}>
                        If your application reads its flags from another prefix, enter it above.
                    </Empty>
                )}
            </section>
        </>
    );
}

/** The address follows the field a moment later, so the field keeps what is typed meanwhile. */
function Filter({ prefix, search }: { prefix: string; search: string }) {
    const [typed, setTyped] = useState<string>();
    return (
        <input
            type="search"
            aria-label="Filter by name"
            placeholder="Filter by name"
            value={typed ?? search}
            onBlur={() => setTyped(undefined)}
            onInput={({ currentTarget: { value } }) => {
                setTyped(value);
                location.replace(flagsAt(prefix, { search: value || undefined }));
            }}
        />
    );
}
