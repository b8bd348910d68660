import type { ComponentChildren } from "preact";
import type { Schemas } from "../api/client";
import { count, period, size } from "../ui/format";
import { Usage } from "./Usage";

interface Figure {
    label: string;
    /** Whether the list hides it on a narrow screen. */
    optional?: boolean;
    of: (summary: Schemas["Namespace"]) => ComponentChildren;
}

const known = (number?: number) => (number === undefined ? "–" : count(number));

/** The columns of the list of namespaces, and the facts on the page of one. */
export const FIGURES: Figure[] = [
    {
        label: "Entries",
        of: (summary) => (
            <Usage
                label="Entries"
                used={summary.entries}
                limit={summary.maxEntries}
                evicts={summary.evictable}
                format={count}
            />
        ),
    },
    {
        label: "Size",
        optional: true,
        of: (summary) => (
            <Usage
                label="Size"
                used={summary.bytes}
                limit={summary.maxBytes}
                evicts={summary.evictable}
                format={size}
            />
        ),
    },
    { label: "Evictions", of: ({ evictions }) => known(evictions) },
    { label: "Evictable", optional: true, of: ({ evictable }) => (evictable ? "yes" : "no") },
    {
        label: "Default time to live",
        optional: true,
        of: ({ defaultTtl }) => (defaultTtl ? period(defaultTtl) : "none"),
    },
];
