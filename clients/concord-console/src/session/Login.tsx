import { useState } from "preact/hooks";
import { messageOf } from "../api/failure";
import { Field } from "../ui/Field";
import { Notice } from "../ui/Notice";
import { setCredentials } from "./credentials";
import { beginLogin, type Provider } from "./provider";

interface Props {
    provider?: Provider;
    /** Why the last login does not work. */
    refusal?: string;
    /** The page has work of the user, so a login at the provider must happen in another tab. */
    keepsPage?: boolean;
}

/** Takes the token from a pasted header or shell line, too. */
function tokenIn(pasted: string): string {
    return pasted
        .trim()
        .replace(/^(export\s+)?CONCORD_TOKEN=|^(Authorization:\s*)?Bearer\s+/i, "")
        .replace(/[\s"']/g, "");
}

export function Login({ provider, refusal, keepsPage }: Props) {
    const [pasted, setPasted] = useState("");
    const [mistake, setMistake] = useState<string>();
    const error = mistake ?? refusal;

    function submit(event: Event) {
        event.preventDefault();
        const token = tokenIn(pasted);
        const valid = /^[\w.~+/=-]+$/.test(token);
        setMistake(valid ? undefined : "This is not a token. Paste the whole token, and nothing else.");
        if (valid) setCredentials({ token });
    }

    return (
        <form class="stack" onSubmit={submit}>
            {error && <Notice kind="bad">{error}</Notice>}
            {provider && (
                <>
                    {keepsPage ? (
                        <a class="button primary" href={`?login${location.hash}`} target="_blank" rel="noopener">
                            Log in at {new URL(provider.issuer).host}
                        </a>
                    ) : (
                        <button
                            type="button"
                            class="primary"
                            onClick={() =>
                                void beginLogin(provider).catch((failure: unknown) => setMistake(messageOf(failure)))
                            }
                        >
                            Log in at {new URL(provider.issuer).host}
                        </button>
                    )}
                    <p class="muted centered">or</p>
                </>
            )}
            <Field
                label="Token"
                hint={
                    <>
                        The token stays in memory. For a local cluster, <code>concord dev token</code> prints one.
                    </>
                }
            >
                {/* A field of the type password would make the browser offer to save the token. */}
                <input
                    class="masked"
                    required
                    autofocus
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck={false}
                    value={pasted}
                    onInput={(event) => setPasted(event.currentTarget.value)}
                />
            </Field>
            <button class={provider ? undefined : "primary"}>Log in</button>
        </form>
    );
}
