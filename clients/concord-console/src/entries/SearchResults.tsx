import { useInfiniteQuery } from "@tanstack/preact-query";
import { useEffect, useState } from "preact/hooks";
import { list } from "../api/entries";
import { once } from "../api/live";
import { Concealed, isSession } from "../ui/Concealed";
import { count, counted, entries } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { Table } from "../ui/Table";
import { entryColumns, EntryRow } from "./EntryRow";
import { entriesAt } from "./place";

const PAGE = 100;

/** Searches until it has a page of results, or the user leaves. The results do not follow the store. */
export function SearchResults({ namespace, prefix, search }: { namespace: string; prefix: string; search: string }) {
    const [wanted, setWanted] = useState(PAGE);
    const query = useInfiniteQuery({
        queryKey: ["search", namespace, prefix, search],
        queryFn: ({ pageParam, signal }) =>
            list({ namespace, prefix, search, from: pageParam, "keys-only": true, limit: PAGE }, signal),
        initialPageParam: undefined as string | undefined,
        getNextPageParam: (page) => page.next,
        ...once,
    });
    const pages = query.data?.pages ?? [];
    const found = pages.flatMap((page) => page.entries);
    const examined = pages.reduce((sum, page) => sum + (page.examined ?? 0), 0);
    const { hasNextPage, isFetching, error, fetchNextPage } = query;
    const searching = hasNextPage && found.length < wanted && !error;
    useEffect(() => {
        if (searching && !isFetching) void fetchNextPage();
    }, [searching, isFetching, fetchNextPage, pages.length]);

    const table = (label: string, sessions: boolean) => (
        <Table label={label} columns={entryColumns}>
            {found
                .filter(({ key }) => isSession(`${namespace}/${key}`) === sessions)
                .map((entry) => (
                    <EntryRow key={entry.key} namespace={namespace} prefix="" entry={entry} />
                ))}
        </Table>
    );
    return (
        <section class="card">
            <header>
                <h2 class="grow">
                    Entries with <code>{search}</code> in <code>{prefix || namespace}</code>
                </h2>
                <a class="button quiet" href={entriesAt({ namespace, prefix })}>
                    Close
                </a>
            </header>
            <Loaded query={query}>
                {() => (
                    <>
                        {found.length === 0 && !hasNextPage && (
                            <Empty title="No key or value contains this text">
                                The search ignores case, and has no wildcards.
                            </Empty>
                        )}
                        {found.some(({ key }) => !isSession(`${namespace}/${key}`)) && table("Results", false)}
                        {found.some(({ key }) => isSession(`${namespace}/${key}`)) && (
                            <Concealed when what="sessions">
                                {table("Sessions", true)}
                            </Concealed>
                        )}
                        <footer>
                            <span class="muted grow" role="status" aria-busy={searching}>
                                {counted(found.length, "match", "matches")} in {hasNextPage && `${count(examined)} of `}
                                {entries(pages[0]?.count ?? 0)}
                                {searching && "; searching…"}
                            </span>
                            {hasNextPage && !searching && (
                                <button
                                    class="quiet"
                                    onClick={() => {
                                        setWanted(found.length + PAGE);
                                        void fetchNextPage();
                                    }}
                                >
                                    Search further
                                </button>
                            )}
                        </footer>
                    </>
                )}
            </Loaded>
        </section>
    );
}
