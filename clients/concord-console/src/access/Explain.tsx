import { useQuery } from "@tanstack/preact-query";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { api, body, type Schemas } from "../api/client";
import { usePermissions } from "../session/permissions";
import { Field, TextField } from "../ui/Field";
import { Loaded } from "../ui/Loaded";
import { go, useRoute } from "../ui/route";
import { accessAt, audited } from "./audited";
import { Decision } from "./Decision";
import { VERBS } from "./GrantFields";
import { LinesField } from "./LinesField";
import { type Asked, askedIn, questionOf } from "./question";

/** Asks whether a caller may do something with a key, and why. */
export function Explain() {
    const { isAdmin, self } = usePermissions();
    const route = useRoute();
    const asked = useMemo(() => askedIn(route, isAdmin), [route, isAdmin]);
    const [form, setForm] = useState(asked);
    useLayoutEffect(() => setForm(asked), [asked]);
    const decision = useQuery({
        queryKey: ["explain", asked],
        queryFn: () => body(api.POST("/v1/authz/explain", { body: questionOf(asked) })),
        enabled: asked.key !== "",
        ...audited,
    });
    const bound = (name: keyof Asked) => ({
        value: form[name],
        onInput: (text: string) => setForm({ ...form, [name]: text }),
    });

    function submit(event: Event) {
        event.preventDefault();
        if (JSON.stringify(form) === JSON.stringify(asked)) void decision.refetch();
        else go(accessAt("explain", Object.fromEntries(Object.entries(form).filter(([, text]) => text))));
    }

    return (
        <>
            <form class="card" onSubmit={submit}>
                <header>
                    <h2>{isAdmin ? "May a caller do this?" : "May you do this?"}</h2>
                </header>
                <div class="stack padded">
                    {isAdmin && (
                        <div class="fields">
                            <TextField
                                label="Subject"
                                hint="Empty for yourself"
                                required={!!(form.issuer || form.groups || form.claims)}
                                {...bound("subject")}
                            />
                            <TextField label="Issuer" hint="For rules that name one" {...bound("issuer")} />
                            <LinesField label="Groups" hint="One in each line" {...bound("groups")} />
                            <LinesField label="Claims" hint="One in each line: tenant_id=acme" {...bound("claims")} />
                        </div>
                    )}
                    <div class="fields">
                        <Field label="Verb">
                            <select
                                value={form.verb}
                                onChange={(event) =>
                                    setForm({ ...form, verb: event.currentTarget.value as Schemas["Verb"] })
                                }
                            >
                                {VERBS.map((verb) => (
                                    <option key={verb}>{verb}</option>
                                ))}
                            </select>
                        </Field>
                        <TextField label="Namespace" required {...bound("namespace")} />
                        <TextField label="Key" hint="End a prefix with **" required {...bound("key")} />
                    </div>
                </div>
                <footer class="row end">
                    <button class="primary">Explain</button>
                </footer>
            </form>
            <div aria-live="polite">
                {asked.key && (
                    <Loaded query={decision}>
                        {(data) => <Decision {...data} asked={{ ...asked, subject: asked.subject || self.subject }} />}
                    </Loaded>
                )}
            </div>
        </>
    );
}
