import { useEffect, useState } from "preact/hooks";
import { Notice } from "./Notice";

const SHOWN_MILLIS = 5_000;

let show: ((message: { text: string }) => void) | undefined;

/** Tells the user that a change has succeeded, also through a screen reader. */
export function announce(text: string) {
    show?.({ text });
}

export function Announcements() {
    const [message, setMessage] = useState<{ text: string }>();
    useEffect(() => {
        show = setMessage;
        const timer = setTimeout(() => setMessage(undefined), SHOWN_MILLIS);
        return () => clearTimeout(timer);
    }, [message]);
    return (
        <div class="announcements" role="status">
            {message && <Notice kind="ok">{message.text}</Notice>}
        </div>
    );
}
