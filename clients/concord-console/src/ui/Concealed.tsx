import { Eye } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Empty } from "./Notice";

const SECRET =
    /pass(word|wd|phrase)|\bpass\b|pwd|secret|token|credential|(api|access|private|signing|encryption|master)[-_.]?key|keystore|\.(pem|key|p12|jks|env)$/i;
const CREDENTIALS = /:\/\/[^\s/:@]*:[^\s/@]+@|PRIVATE KEY-----/;
const SESSION = /(^|[/:_-])sessions?[/:]/i;

/** Returns whether a key is inside a folder of sessions. Such a key can contain the id of the session. */
export function isSession(key: string): boolean {
    return SESSION.test(key);
}

/** Returns whether the value of a key should not appear on a screen unasked. */
export function looksSecret(key: string): boolean {
    return SECRET.test(key.replaceAll("_", "-")) || isSession(key);
}

/** Returns whether a text sets a name such as `password`, or has a private key or a URL with a password. */
export function hasSecret(text: string): boolean {
    return (
        CREDENTIALS.test(text) ||
        Array.from(text.matchAll(/([\w.-]+)["']? *([:=>])?/g)).some(
            ([, name = "", sets]) => !!sets && looksSecret(name),
        )
    );
}

const titles = {
    value: "This value may be a secret",
    diff: "This value may contain a secret",
    keys: "These keys may be secrets",
    sessions: "Sessions are hidden",
};

interface Props {
    when: boolean;
    what: keyof typeof titles;
    children: ComponentChildren;
}

/** Renders its children only after the user has asked for them, so their data is not even loaded before. */
export function Concealed({ when, what, children }: Props) {
    const [shown, setShown] = useState(false);
    if (!when || shown) return <>{children}</>;
    return (
        <Empty title={titles[what]}>
            <button type="button" onClick={() => setShown(true)}>
                <Eye /> Show the {what}
            </button>
        </Empty>
    );
}
