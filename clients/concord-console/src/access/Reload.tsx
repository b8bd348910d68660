import { RefreshCw } from "lucide-preact";

/** Reads a list again that does not follow the store. */
export function Reload({ query }: { query: { refetch: () => unknown; isFetching: boolean } }) {
    return (
        <button
            class="quiet"
            title="This list is not live, because the audit log records each read"
            aria-busy={query.isFetching}
            onClick={() => void query.refetch()}
        >
            <RefreshCw /> Reload
        </button>
    );
}
