import { useEffect, useState } from "preact/hooks";

const PAUSE_MILLIS = 250;

/** Returns a text once the user has paused typing it, so that not each key sends a request. */
export function useSettled(text: string): string {
    const [settled, setSettled] = useState(text);
    useEffect(() => {
        const timer = setTimeout(() => setSettled(text), PAUSE_MILLIS);
        return () => clearTimeout(timer);
    }, [text]);
    return settled;
}
