import type { Schemas } from "../api/client";
import { list } from "../api/entries";

interface Page {
    folders: Schemas["Folder"][];
    next?: string;
}

const isOneName = (prefix: string) => prefix.split("/").length > 2;

async function pageIn(prefix: string, from: string | undefined, limit: number): Promise<Page> {
    if (isOneName(prefix)) return { folders: [{ prefix, count: (await list({ prefix, "count-only": true })).count }] };
    const { folders = [], next } = await list({ prefix, from, limit, separator: "/", "keys-only": true });
    return { folders, next };
}

/** Reads one page of the folders of locks or services, across sorted prefixes. The prefix of one name counts even if it is empty. */
export async function readFolders(prefixes: string[], from: string, length: number): Promise<Page> {
    const folders: Page["folders"] = [];
    for (const prefix of prefixes.filter((prefix) => prefix >= from || from.startsWith(prefix))) {
        if (folders.length === length) return { folders, next: prefix };
        const page = await pageIn(prefix, from > prefix ? from : undefined, length - folders.length);
        folders.push(...page.folders);
        if (page.next) return { folders, next: page.next };
    }
    return { folders };
}
