import { useState } from "preact/hooks";
import type { Entry } from "../api/client";
import type { Content } from "../value/content";

/** What the user has typed and not saved. */
export interface Draft {
    /** The version at which the user began; null for a new entry. */
    base: Entry | null;
    key: string;
    content: Content;
    /** Empty to keep the time to live. */
    ttl: string;
}

/** Drafts stay in memory while the user looks at other entries. */
const drafts = new Map<string, Draft>();

addEventListener("beforeunload", (event) => {
    if (drafts.size > 0) event.preventDefault();
});

/** Returns the draft of an address, and the function that replaces or discards it. */
export function useDraft(address: string): [Draft | undefined, (draft?: Draft) => void] {
    const [draft, setDraft] = useState(drafts.get(address));
    return [
        draft,
        (changed) => {
            if (changed) drafts.set(address, changed);
            else drafts.delete(address);
            setDraft(changed);
        },
    ];
}
