import type { Schemas } from "../api/client";
import { visible } from "../ui/format";

type Grant = Schemas["Grant"];

const SHOWN_MAX = 5;

export function GrantText({ grant: { verbs, key, namespace } }: { grant: Grant }) {
    return (
        <>
            {verbs.join(", ")} <span class="muted">on</span> <code>{visible(key)}</code> <span class="muted">in</span>{" "}
            {namespace === "*" ? "all namespaces" : <code>{visible(namespace)}</code>}
        </>
    );
}

/** The first grants of a rule or a token. */
export function Grants({ grants }: { grants: Grant[] }) {
    const items = (some: Grant[]) => (
        <ul class="grants">
            {some.map((grant, index) => (
                <li key={index}>
                    <GrantText grant={grant} />
                </li>
            ))}
        </ul>
    );
    if (grants.length === 0) return null;
    return (
        <>
            {items(grants.slice(0, SHOWN_MAX))}
            {grants.length > SHOWN_MAX && (
                <details>
                    <summary class="muted">{grants.length - SHOWN_MAX} more</summary>
                    {items(grants.slice(SHOWN_MAX))}
                </details>
            )}
        </>
    );
}

export function Names({ names }: { names: string[] }) {
    return (
        <div class="badges">
            {names.map((name) => (
                <span key={name} class="badge mono">
                    {visible(name)}
                </span>
            ))}
        </div>
    );
}
