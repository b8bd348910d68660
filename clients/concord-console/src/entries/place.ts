import { DEFAULT_NAMESPACE } from "../api/entries";
import type { Permissions, Scope } from "../session/permissions";
import { href, type Route } from "../ui/route";

/** An entry or a folder of a namespace. */
export type Place = Scope & { namespace: string };

export const entriesAt = (place: Place) => href("entries", place);
export const historyAt = (place: Place) => href("history", place);

/** Returns the place of the address. Without one, a user with a single readable prefix starts there. */
export function placeOf(route: Route, user: Permissions): Place {
    const namespace =
        route.get("namespace") ??
        (route.get("key") === undefined && route.get("prefix") === undefined ? homeOf(user) : DEFAULT_NAMESPACE);
    const key = route.get("key");
    if (key) return { namespace, key };
    const prefix = route.get("prefix") ?? "";
    const [only, ...others] = user.readable(namespace, prefix);
    return { namespace, ...(only && others.length === 0 ? only : { prefix }) };
}

function homeOf(user: Permissions): string {
    return user.readable(DEFAULT_NAMESPACE).length > 0
        ? DEFAULT_NAMESPACE
        : (user.namespaces()[0] ?? DEFAULT_NAMESPACE);
}

/** Returns the folder that contains a key or a folder. */
export function parentOf(name: string): string {
    return name.slice(0, name.slice(0, -1).lastIndexOf("/") + 1);
}

/** Splits `a/b/c` into `a/`, `b/` and `c`. */
export function partsOf(name: string): string[] {
    return name.match(/[^/]*\/|[^/]+/g) ?? [];
}
