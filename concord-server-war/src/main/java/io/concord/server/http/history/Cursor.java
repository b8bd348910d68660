package io.concord.server.http.history;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.history.Version;
import io.concord.core.model.EntryName;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.wire.EntryFormat;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The end of a page of versions or differences. Opaque to callers and valid on every node: u8 version 1, i32 hash of the query,
 * i64 revision, name, in base64url.
 *
 * @param revision of the last version; for differences, the revision of the store at the first page
 */
record Cursor(long revision, EntryName last) {
    private static final int VERSION = 1;

    private static final List<String> SELECTING = List.of(
            QueryParameters.NAMESPACE,
            QueryParameters.KEY,
            QueryParameters.PREFIX,
            QueryParameters.REVISION,
            QueryParameters.FROM,
            QueryParameters.TO);

    /** Returns the cursor of a query, which must select the same as the query of the first page. */
    static Optional<Cursor> of(Query query) {
        return query.single(QueryParameters.CURSOR).map(text -> parse(text, hash(query)));
    }

    private static Cursor parse(String text, int hash) {
        try {
            var in = new ByteReader("cursor", Base64.getUrlDecoder().decode(text));
            in.expectVersion(VERSION);
            boolean fits = in.i32() == hash;
            var cursor = new Cursor(in.i64(), EntryFormat.readName(in));
            in.expectEnd();
            if (fits && cursor.revision >= 0) {
                return cursor;
            }
        } catch (IllegalArgumentException | FormatException e) {
            // Refused below.
        }
        throw RequestFailure.invalid("query parameter '" + QueryParameters.CURSOR
                + "' does not belong to this request; start again without it");
    }

    String text(Query query) {
        var out = new ByteWriter().u8(VERSION).i32(hash(query)).i64(revision);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(EntryFormat.writeName(out, last).toByteArray());
    }

    /** Returns whether a version is on a later page: older, or of the same commit with a greater name. */
    boolean precedes(Version version) {
        long other = version.point().revision();
        return other < revision || (other == revision && version.name().compareTo(last) > 0);
    }

    private static int hash(Query query) {
        return SELECTING.stream().map(query::all).toList().hashCode();
    }
}
