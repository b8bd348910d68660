import { useQuery } from "@tanstack/preact-query";
import { useEffect, useState } from "preact/hooks";
import { api, body, type Schemas } from "../api/client";
import { Field } from "../ui/Field";
import { Notice } from "../ui/Notice";
import { flagsAt } from "./flag";
import { Variant } from "./Rules";

const EXAMPLE = '{ "targetingKey": "alice" }';
const VALUE_SHOWN_MAX = 2_000;

const REASONS = {
    STATIC: "The flag has no rules, so all users get its default variant.",
    DEFAULT: "No rule has chosen a variant.",
    TARGETING_MATCH: "A rule has chosen this variant.",
    DISABLED: "The flag is disabled.",
};

/** Shows what an application gets for the context in the address. The answer follows changes of the flag. */
export function Evaluation({ prefix, name, context }: { prefix: string; name: string; context?: string }) {
    const [typed, setTyped] = useState(context ?? EXAMPLE);
    useEffect(() => setTyped(context ?? EXAMPLE), [context]);
    const query = useQuery({
        queryKey: ["flag evaluation", prefix, name, context],
        queryFn: ({ signal }) =>
            body(
                api.POST("/v1/flags/evaluate", {
                    params: { query: { prefix, flag: name } },
                    body: {},
                    // As typed, because JSON.parse would round long numbers.
                    bodySerializer: () => context,
                    signal,
                }),
            ),
        enabled: context !== undefined,
    });

    function submit(event: Event) {
        event.preventDefault();
        location.replace(flagsAt(prefix, { flag: name, context: typed.trim() || "{}" }));
    }

    return (
        <section class="card">
            <header>
                <h2>What does this user get?</h2>
            </header>
            <form class="stack padded" onSubmit={submit}>
                <Field
                    label="Context"
                    hint="The attributes that the application passes. targetingKey identifies the user."
                >
                    <textarea
                        class="mono"
                        rows={4}
                        spellcheck={false}
                        autocapitalize="off"
                        value={typed}
                        onInput={(event) => setTyped(event.currentTarget.value)}
                    />
                </Field>
                <div class="row">
                    <button>Evaluate</button>
                </div>
                <output aria-label="Result" class={typed.trim() === context ? undefined : "flag-outdated"}>
                    {query.error ? (
                        <Notice kind="bad">{query.error.message.replace(/^The body/, "The context")}</Notice>
                    ) : (
                        query.data && <Result {...query.data} />
                    )}
                </output>
            </form>
        </section>
    );
}

function Result({ variant, value = "", reason, error }: Schemas["FlagEvaluation"]) {
    if (reason === "ERROR") {
        return (
            <Notice kind="bad">
                The evaluation fails: <bdi>{error}</bdi>
            </Notice>
        );
    }
    return (
        <div class="flag-result">
            {variant === undefined ? (
                <strong>The default in the application’s code</strong>
            ) : (
                <dl class="facts">
                    <div>
                        <dt>Variant</dt>
                        <dd>
                            <Variant name={variant} />
                        </dd>
                    </div>
                    <div>
                        <dt>Value</dt>
                        <dd class="mono">
                            {value.length > VALUE_SHOWN_MAX ? `${value.slice(0, VALUE_SHOWN_MAX)}…` : value}
                        </dd>
                    </div>
                </dl>
            )}
            <p class="muted">{REASONS[reason]}</p>
        </div>
    );
}
