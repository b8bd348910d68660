import { useMutation, useQuery } from "@tanstack/preact-query";
import { History, Pencil } from "lucide-preact";
import { useState } from "preact/hooks";
import { DEFAULT_NAMESPACE } from "../api/entries";
import { hasCode } from "../api/failure";
import { type Draft, useDraft } from "../entries/drafts";
import { entriesAt, historyAt } from "../entries/place";
import { usePermissions } from "../session/permissions";
import { Concealed, looksSecret } from "../ui/Concealed";
import { count, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty, Notice } from "../ui/Notice";
import { Table } from "../ui/Table";
import { Editor } from "../value/Editor";
import { FlagSwitch, Percentage } from "./Controls";
import { Evaluation } from "./Evaluation";
import { type Change, definition, type Flag, flagsAt, isValid, onAndOff, rolledOut, SHARED_RULES } from "./flag";
import { FlagEditor } from "./FlagEditor";
import { Mistakes, Rules, Variant } from "./Rules";
import { readText, SaveChange } from "./SaveChange";

const VARIANTS_MAX = 50;

/** One flag: its switch, rules, variants and text, and the evaluation for a user. */
export function FlagPage({ prefix, name, context }: { prefix: string; name: string; context?: string }) {
    const place = { namespace: DEFAULT_NAMESPACE, key: prefix + name };
    const user = usePermissions();
    const shared = { namespace: DEFAULT_NAMESPACE, key: prefix + SHARED_RULES };
    const [draft, setDraft] = useDraft(flagsAt(prefix, { flag: name }));
    const mayWrite = user.may("write", DEFAULT_NAMESPACE, place);
    const [change, setChange] = useState<Change>();
    const onChange = mayWrite ? setChange : undefined;
    const query = useQuery({
        queryKey: ["flag", prefix, name],
        queryFn: ({ signal }) => definition(prefix, name, signal),
    });
    const history = (
        <a class="button" href={historyAt(place)}>
            <History /> History
        </a>
    );

    if (hasCode(query.error, "not-found")) {
        return (
            <section class="card">
                <Empty title={`There is no flag ${visible(name)}`}>{history}</Empty>
            </section>
        );
    }
    const page = (flag: Flag) => (
        <>
            <div class="row">
                <h2 class="mono flag-name">{visible(name)}</h2>
                <FlagSwitch flag={flag} onChange={onChange} />
                <span class="grow" />
                {flag.rules?.includes('"$ref"') && user.may("read", DEFAULT_NAMESPACE, shared) && (
                    <a class="button optional" href={entriesAt(shared)}>
                        Shared rules
                    </a>
                )}
                {history}
                <a class="button optional" href={entriesAt(place)}>
                    Open the entry
                </a>
            </div>
            {flag.description && <bdi class="muted flag-description">{flag.description}</bdi>}
            {!draft && <Mistakes flag={flag} />}
            {flag.state === "DISABLED" && (
                <Notice kind="info">
                    This flag is disabled, so its rules do not apply. Each application uses the default in its own code,
                    which may turn the feature on.
                </Notice>
            )}
            <Concealed when={looksSecret(place.key) && !onAndOff(flag)} what="value">
                <div class="flag-page">
                    <div class="stack">
                        {isValid(flag) && <Targeting flag={flag} onChange={onChange} />}
                        <Definition prefix={prefix} flag={flag} mayWrite={mayWrite} draft={draft} setDraft={setDraft} />
                    </div>
                    {isValid(flag) && <Evaluation prefix={prefix} name={name} context={context} />}
                </div>
            </Concealed>
            {change && <SaveChange prefix={prefix} name={name} change={change} onClose={() => setChange(undefined)} />}
        </>
    );
    return <Loaded query={query}>{page}</Loaded>;
}

function Targeting({ flag, onChange }: { flag: Flag; onChange?: (change: Change) => void }) {
    const choose = flag.state === "ENABLED" && !flag.hasOwnRules ? onChange : undefined;
    const rolled = rolledOut(flag);
    const isForAll = (name: string) => !flag.split && name === flag.defaultVariant;
    // Without a split, any variant can begin one. With a split, a third variant would end it.
    const hasPercentage = (name: string) =>
        rolled === undefined ? !flag.split && flag.defaultVariant !== undefined && !isForAll(name) : name === rolled;
    const more = flag.variants.length - VARIANTS_MAX;

    return (
        <section class="card">
            <header>
                <h2>Rules and variants</h2>
            </header>
            <div class="padded flag-section">
                <Rules flag={flag} />
            </div>
            <Table label="Variants" columns={["Variant", "Value", ...(choose ? ["Users"] : [])]}>
                {flag.variants.slice(0, VARIANTS_MAX).map(({ name, value }) => (
                    <tr key={name}>
                        <th scope="row" class="flag-variant">
                            <Variant name={name} />
                        </th>
                        <td class="mono">{value ?? <span class="muted">Too long; see the definition</span>}</td>
                        {choose && (
                            <td>
                                <div class="row">
                                    {!isForAll(name) && (
                                        <button
                                            aria-label={`Give to all: ${name}`}
                                            onClick={() => choose({ variant: name })}
                                        >
                                            Give to all
                                        </button>
                                    )}
                                    {hasPercentage(name) && (
                                        <Percentage flag={flag} variant={name} withSlider onChange={choose} />
                                    )}
                                    {isForAll(name) && !hasPercentage(name) && <span class="muted">All users</span>}
                                </div>
                            </td>
                        )}
                    </tr>
                ))}
            </Table>
            {more > 0 && <footer class="muted">{count(more)} more are in the definition</footer>}
        </section>
    );
}

interface DefinitionProps {
    prefix: string;
    flag: Flag;
    mayWrite: boolean;
    draft?: Draft;
    setDraft: (draft?: Draft) => void;
}

function Definition({ prefix, flag, mayWrite, draft, setDraft }: DefinitionProps) {
    const key = prefix + flag.name;
    const edit = useMutation({
        mutationFn: () => readText(key),
        onSuccess: ({ base, content }) => setDraft({ base, key, content, ttl: "" }),
    });
    return (
        <section class="card">
            <header>
                <h2>Definition</h2>
                <span class="muted grow">Revision {draft?.base?.revision ?? flag.revision}</span>
                {mayWrite && !draft && flag.text !== undefined && (
                    <button onClick={() => edit.mutate()}>
                        <Pencil /> Edit
                    </button>
                )}
            </header>
            {edit.error && <Notice kind="bad">{edit.error.message}</Notice>}
            {draft ? (
                <FlagEditor
                    prefix={prefix}
                    draft={draft}
                    hasName
                    onChange={setDraft}
                    onDiscard={() => setDraft()}
                    onSaved={() => setDraft()}
                />
            ) : flag.text === undefined ? (
                <Empty title="The value is not text" />
            ) : (
                <Editor text={flag.text} label="Definition" language="json" readOnly onInput={() => undefined} />
            )}
        </section>
    );
}
