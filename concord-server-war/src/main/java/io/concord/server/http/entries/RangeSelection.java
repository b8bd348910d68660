package io.concord.server.http.entries;

import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.Folders;
import io.concord.core.state.Search;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import java.util.Objects;
import java.util.Optional;

/**
 * The part of a range that its pages show: all entries, one level with folders, or the matches of a search.
 *
 * @param countOnly whether the pages have only numbers
 * @param hash of the separator and the search text, the same in every process; 0 without them, as in released cursors
 */
record RangeSelection(Optional<Folders> folders, Optional<Search> search, boolean countOnly, int hash) {
    static RangeSelection of(String prefix, Query query) {
        var separator = query.single(QueryParameters.SEPARATOR);
        var search = query.single(QueryParameters.SEARCH);
        boolean countOnly = query.flag(QueryParameters.COUNT_ONLY);
        if (separator.isPresent() && (search.isPresent() || countOnly)) {
            throw RequestFailure.invalid("query parameter '" + QueryParameters.SEPARATOR + "' cannot be used with '"
                    + (countOnly ? QueryParameters.COUNT_ONLY : QueryParameters.SEARCH) + "'; leave one of them out");
        }
        return new RangeSelection(
                separator.map(text -> new Folders(prefix, text)),
                search.map(Search::new),
                countOnly,
                separator.isEmpty() && search.isEmpty() ? 0 : Objects.hash(separator.orElse(""), search.orElse("")));
    }

    /** Refuses a selection for a stream, which has all entries of a range and no limit of work. */
    void refuseForStream(String mediaType) {
        if (folders.isPresent() || search.isPresent() || countOnly) {
            var other = search.isPresent() ? QueryParameters.SEARCH : QueryParameters.COUNT_ONLY;
            throw RequestFailure.invalid("query parameter '" + (folders.isPresent() ? QueryParameters.SEPARATOR : other)
                    + "' cannot be used with " + mediaType + "; ask for pages with Accept: application/json");
        }
    }
}
