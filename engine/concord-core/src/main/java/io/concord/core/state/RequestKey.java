package io.concord.core.state;

import io.concord.core.command.Origin;
import io.concord.core.model.Author;
import io.concord.core.model.RequestId;

/**
 * Identifies a remembered request by its author and the request id.
 *
 * @param hash of the request id, kept because comparing it is faster than comparing texts
 */
record RequestKey(int hash, Author author, RequestId requestId) implements Comparable<RequestKey> {
    RequestKey(Author author, RequestId requestId) {
        this(requestId.text().hashCode(), author, requestId);
    }

    static RequestKey of(Origin origin) {
        return new RequestKey(origin.author(), origin.requestId());
    }

    /** Compares the hashes first, because they differ for most requests. The order has no meaning, but the map needs one. */
    @Override
    public int compareTo(RequestKey other) {
        int order = Integer.compare(hash, other.hash);
        if (order == 0) {
            order = requestId.text().compareTo(other.requestId.text());
        }
        if (order == 0) {
            order = author.subject().compareTo(other.author.subject());
        }
        return order == 0 ? author.issuer().compareTo(other.author.issuer()) : order;
    }
}
