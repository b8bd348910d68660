import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import { Notice } from "./Notice";

/** Whether the frame says that the whole page is out of date. */
export const OutOfDate = createContext(false);

interface Props<T> {
    query: { data: T | undefined; error: Error | null };
    children: (data: T) => ComponentChildren;
}

/** Shows the answer of a query, or why there is none. An old answer stays while the node is lost, which the frame reports. */
export function Loaded<T>({ query: { data, error }, children }: Props<T>) {
    const lost = useContext(OutOfDate);
    return (
        <>
            {error && (data === undefined || !lost) && (
                <Notice kind="bad">
                    {error.message} {data !== undefined && "The data below may be out of date."}
                </Notice>
            )}
            {data !== undefined ? children(data) : !error && <p class="loading">Loading…</p>}
        </>
    );
}

/** The button for the next page of a list. */
export function More({
    query,
}: {
    query: { hasNextPage: boolean; isFetchingNextPage: boolean; fetchNextPage: () => unknown };
}) {
    return query.hasNextPage ? (
        <button type="button" class="quiet" onClick={() => !query.isFetchingNextPage && void query.fetchNextPage()}>
            {query.isFetchingNextPage ? "Loading…" : "Show more"}
        </button>
    ) : null;
}
