package io.concord.server.http.entries;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.http.requests.PercentDecoder;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import java.util.Locale;
import java.util.Optional;

/**
 * The namespace, and perhaps the key, that a request names. Decoded once from the raw path and query, so that the text that is
 * checked is also the text that is stored and returned. Where servers and proxies disagree about a path (empty and dot segments,
 * {@code ;}, a trailing slash), the request is refused, and the message points to {@code ?key=} or {@code ?namespace=}.
 */
record EntryPath(Namespace namespace, Optional<Key> key) {
    private static final String HINT = "; give such a key as ?" + QueryParameters.KEY + "=";
    private static final String NAMESPACES = Routes.NAMESPACES + "/";
    private static final String KV = "/kv";

    /** @param rawUri path of the request as it was sent, not decoded */
    static EntryPath of(String rawUri, Query query) {
        var asked = query.single(QueryParameters.NAMESPACE);
        if (rawUri.equals(Routes.NAMESPACES)) {
            var name = query.required(QueryParameters.NAMESPACE, Routes.NAMESPACES);
            return new EntryPath(new Namespace(name), Optional.empty());
        }
        if (rawUri.startsWith(NAMESPACES)) {
            if (asked.isPresent()) {
                throw RequestFailure.invalid(
                        "the namespace is given twice: in the path and as ?" + QueryParameters.NAMESPACE + "=");
            }
            var rest = rawUri.substring(NAMESPACES.length());
            int end = rest.indexOf('/') < 0 ? rest.length() : rest.indexOf('/');
            var after = rest.substring(end);
            return new EntryPath(
                    namespace(rest.substring(0, end)),
                    key(after.startsWith(KV) ? after.substring(KV.length()) : "", query));
        }
        if (!rawUri.startsWith(Routes.KV)) {
            throw invalid("the path does not begin with " + Routes.KV);
        }
        return new EntryPath(
                asked.map(Namespace::new).orElse(Namespace.DEFAULT), key(rawUri.substring(Routes.KV.length()), query));
    }

    /** Returns the entry that the request names; fails if it names no key. */
    EntryName entry() {
        return key.map(known -> new EntryName(namespace, known))
                .orElseThrow(() -> invalid("no key is given: use " + Routes.KV + "/{key} or " + Routes.KV + "?"
                        + QueryParameters.KEY + "="));
    }

    private static Namespace namespace(String raw) {
        var name = PercentDecoder.path(raw);
        if (raw.indexOf(';') >= 0 || name.indexOf('/') >= 0 || name.equals(".") || name.equals("..")) {
            throw RequestFailure.invalid(
                    "a path cannot carry the namespace '.' or '..', or one with '/' or a bare ';'; give it as "
                            + Routes.KV + "?" + QueryParameters.NAMESPACE + "=");
        }
        return new Namespace(name);
    }

    private static Optional<Key> key(String rawPath, Query query) {
        var asked = query.single(QueryParameters.KEY);
        if (rawPath.isEmpty()) {
            return asked.map(Query::key);
        }
        if (asked.isPresent()) {
            throw invalid("the key is given twice: in the path and as ?" + QueryParameters.KEY + "=");
        }
        // Before the first character is cut off: other servers drop what stands between /kv and the next '/'.
        checkRaw(rawPath);
        var raw = rawPath.substring(1);
        for (var segment : raw.split("/", -1)) {
            checkSegment(PercentDecoder.path(segment), raw);
        }
        return Optional.of(Query.key(PercentDecoder.path(raw)));
    }

    private static void checkRaw(String raw) {
        if (raw.indexOf(';') >= 0) {
            throw invalid("a path cannot carry ';'" + HINT);
        }
        if (raw.toLowerCase(Locale.ROOT).contains("%2f")) {
            throw invalid("a path cannot carry an encoded '/'" + HINT);
        }
    }

    private static void checkSegment(String segment, String raw) {
        if (segment.isEmpty()) {
            throw invalid(
                    raw.endsWith("/")
                            ? "a path cannot end in '/'" + HINT
                            : "a path cannot have an empty segment" + HINT);
        }
        if (segment.equals(".") || segment.equals("..")) {
            throw invalid("a path cannot have the segment '" + segment + "'" + HINT);
        }
    }

    private static RequestFailure invalid(String detail) {
        return new RequestFailure(ErrorCode.INVALID_KEY, detail);
    }
}
