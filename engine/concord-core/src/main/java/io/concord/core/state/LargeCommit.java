package io.concord.core.state;

import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A commit that would displace many others. Its keys stay known after its events have gone.
 *
 * @param whole null after the release of its events
 * @param bytesMax the memory of the store and of later large commits above which it is released
 * @param endMillis the cluster's time at which it is released
 */
record LargeCommit(
        long revision, Map<Namespace, Span> keys, @Nullable Commit whole, long bytesMax, long endMillis) {
    static final long BYTES_MIN = 8L << 20;

    /** The first and the last changed key of a namespace. */
    record Span(Key first, Key last) {
        Span union(Span other) {
            return new Span(
                    first.compareTo(other.first) < 0 ? first : other.first,
                    last.compareTo(other.last) > 0 ? last : other.last);
        }
    }

    static LargeCommit of(Commit commit, long bytesMax, long endMillis) {
        var keys = new TreeMap<Namespace, Span>();
        for (var part : commit.changes()) {
            if (part.count() > 0) {
                var first = part.events().next();
                var last = part instanceof CommitPart.ManyRemoved many
                        ? many.removed().last().key()
                        : first.key();
                keys.merge(first.namespace(), new Span(first.key(), last), Span::union);
            }
        }
        return new LargeCommit(commit.revision(), keys, commit, bytesMax, endMillis);
    }

    boolean mayConcern(Namespace namespace, KeyRange range) {
        var span = keys.get(namespace);
        return span != null && !range.beginsAfter(span.last()) && !range.endsBefore(span.first());
    }

    long bytes() {
        return whole == null ? 0 : whole.bytes();
    }

    LargeCommit released() {
        return new LargeCommit(revision, keys, null, bytesMax, endMillis);
    }
}
