import { useMemo } from "preact/hooks";
import { count, visible } from "../ui/format";
import { Notice } from "../ui/Notice";
import type { Flag } from "./flag";
import { type Outcome, outcomeOf } from "./wording";

const LINES_MAX = 50;

export const Variant = ({ name }: { name: string }) => <span class="badge mono info">{visible(name)}</span>;

/** The rules of a flag as sentences. */
export function Rules({ flag }: { flag: Flag }) {
    const { rules } = flag;
    const outcome = useMemo(() => (rules === undefined ? undefined : outcomeOf(rules)), [rules]);
    return outcome ? (
        <div>
            <Chosen outcome={outcome} flag={flag} />
        </div>
    ) : (
        <p>
            All users get <Chosen outcome={{ kind: "default" }} flag={flag} />
        </p>
    );
}

function Chosen({ outcome, flag }: { outcome: Outcome; flag: Flag }) {
    switch (outcome.kind) {
        case "variant":
            return <Variant name={outcome.name} />;
        case "default":
            return flag.defaultVariant === undefined ? (
                <>the default in the application’s code</>
            ) : (
                <Variant name={flag.defaultVariant} />
            );
        case "calculated":
            return (
                <>
                    The result of <code>{outcome.text}</code>
                </>
            );
        case "cases":
            return (
                <ol class="flag-rules">
                    {outcome.cases.slice(0, LINES_MAX).map(({ condition, then }, index) => (
                        <li key={index}>
                            <span class="muted">{index === 0 ? "If" : "Else if"}</span> <code>{condition}</code>{" "}
                            <span class="muted">then</span> <Chosen outcome={then} flag={flag} />
                        </li>
                    ))}
                    <Rest length={outcome.cases.length} />
                    <li>
                        <span class="muted">Otherwise</span> <Chosen outcome={outcome.otherwise} flag={flag} />
                    </li>
                </ol>
            );
        case "shares":
            return (
                <ul class="flag-rules">
                    {outcome.shares.slice(0, LINES_MAX).map(({ weight, then }, index) => (
                        <li key={index}>
                            {weight} <span class="muted">get</span> <Chosen outcome={then} flag={flag} />
                        </li>
                    ))}
                    <Rest length={outcome.shares.length} />
                    <li class="muted">
                        Divided by <code>{outcome.by ?? "targetingKey"}</code>. Without a targeting key
                        {outcome.by === undefined ? "" : " or this attribute"}:{" "}
                        <Chosen outcome={{ kind: "default" }} flag={flag} />
                    </li>
                </ul>
            );
    }
}

function Rest({ length }: { length: number }) {
    return length > LINES_MAX ? <li class="muted">{count(length - LINES_MAX)} more are in the definition</li> : null;
}

/** The mistakes of a flag, and what they mean for applications. */
export function Mistakes({ flag: { state, mistakes } }: { flag: Flag }) {
    if (mistakes.length === 0) return null;
    if (state === "UNCHECKED") return <Notice kind="warn">Applications may use it, but {mistakes[0]?.message}.</Notice>;
    return (
        <Notice kind={state === "INVALID" ? "bad" : "warn"}>
            {state === "INVALID"
                ? "This flag is invalid. A running application keeps its last valid definition. After a restart it uses the default in its code."
                : "This flag works, but probably not as intended."}
            <ul class="flag-mistakes">
                {mistakes.map(({ line, message }, index) => (
                    <li key={index}>
                        Line {line}: <bdi>{message}</bdi>
                    </li>
                ))}
            </ul>
        </Notice>
    );
}
