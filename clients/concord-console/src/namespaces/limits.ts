import type { Schemas } from "../api/client";
import { period } from "../ui/format";

const UNITS = { GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10, GB: 1e9, MB: 1e6, kB: 1e3, B: 1 };

/** Returns the texts of the form for settings. They are exact, so saving them changes nothing. */
export function textsOf({ maxEntries, maxBytes, defaultTtl, evictable }: Schemas["NamespaceChoices"] = {}) {
    const [unit, factor] = Object.entries(UNITS).find(([, bytes]) => (maxBytes ?? 0) % bytes === 0) ?? ["B", 1];
    return {
        entries: maxEntries ? String(maxEntries) : "",
        size: maxBytes ? `${maxBytes / factor} ${unit}` : "",
        ttl: defaultTtl?.includes(".") ? defaultTtl : period(defaultTtl ?? ""),
        evictable: String(evictable ?? ""),
    };
}

/** Reads "10000" or "10,000". Returns 0 for an empty text, and undefined for an invalid one. */
export function parseCount(text: string): number | undefined {
    return /^(\d{0,15}|\d{1,3}(,\d{3}){1,4})$/.test(text.trim()) ? Number(text.replaceAll(",", "")) : undefined;
}

/** Reads "1.5 GiB", like `parseCount`. The unit is required: a limit of 64 bytes would empty a cache. */
export function parseSize(text: string): number | undefined {
    if (parseCount(text) === 0) return 0;
    const [, number, unit] = /^(\d+(?:\.\d+)?) *([a-z]+)$/.exec(text.trim().toLowerCase()) ?? [];
    const factor = Object.entries(UNITS).find(([name]) => name.toLowerCase() === unit)?.[1];
    const bytes = Math.ceil(Number(number) * (factor ?? NaN));
    return Number.isSafeInteger(bytes) ? bytes : undefined;
}
