package io.concord.transport;

import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Hold;
import io.concord.core.protocol.batch.BatchOperation;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The target of an operation, and the maximum size of its request and outcome.
 *
 * @param namespace null for leases and for operations on all namespaces
 * @param entry null unless the operation applies to a single entry
 * @param bytesMax the maximum size of the operation in a request
 * @param entriesMax the maximum number of entries in the outcome, even if a condition fails
 */
record Target(@Nullable Namespace namespace, @Nullable EntryName entry, long bytesMax, int entriesMax) {
    private static final Pattern WORD = Pattern.compile("[A-Z]");
    private static final int UTF8_BYTES_MAX = 3;

    /** Maximum size of a namespace, a prefix and three keys. */
    private static final int RANGE_BYTES_MAX = Limits.NAMESPACE_BYTES_MAX + 4 * Limits.KEY_BYTES_MAX;

    /** Maximum size of the rest: the revisions of a precondition, the content type, the request id and all numbers. */
    private static final int REST_BYTES_MAX = 1_024;

    /** Size of the length field of a tag. The number of tags is part of {@link #REST_BYTES_MAX}. */
    private static final int TAG_HEAD_BYTES = 2;

    private static final Reader READER = new Reader();

    static Target of(BatchOperation operation) {
        return operation.accept(READER);
    }

    /** Returns the name of the operation and what it applies to, escaped. */
    String describe(BatchOperation operation) {
        Object named = operation instanceof BatchOperation.Write write ? write.change() : operation;
        var name = WORD.matcher(named.getClass().getSimpleName())
                .replaceAll(" $0")
                .strip()
                .toLowerCase(Locale.ROOT);
        var at = entry == null ? namespace : shown(entry);
        return at == null ? name : name + " of '" + at + "'";
    }

    private static String shown(EntryName entry) {
        var key = Escaped.beginning(entry.key().text());
        return entry.namespace().equals(Namespace.DEFAULT) ? key : entry.namespace() + ": " + key;
    }

    private static final class Reader implements BatchOperation.Handler<Target> {
        @Override
        public Target get(BatchOperation.Get get) {
            return entry(get.at(), 0, 1);
        }

        @Override
        public Target getIfChanged(BatchOperation.GetIfChanged get) {
            return entry(get.at(), 0, 1);
        }

        @Override
        public Target claim(BatchOperation.Claim claim) {
            return entry(claim.at(), 0, 1);
        }

        @Override
        public Target awaitRecalls(BatchOperation.AwaitRecalls await) {
            return range(null, 1);
        }

        @Override
        public Target changes(BatchOperation.Changes changes) {
            return range(null, 1);
        }

        @Override
        public Target toLeader(BatchOperation.ToLeader request) {
            return range(null, 1);
        }

        @Override
        public Target contains(BatchOperation.Contains contains) {
            return entry(contains.at(), 0, 0);
        }

        @Override
        public Target scan(BatchOperation.Scan scan) {
            return range(scan.namespace(), scan.limit());
        }

        @Override
        public Target write(BatchOperation.Write write) {
            var change = write.change() instanceof DataOperation.Fill fill ? fill.put() : write.change();
            if (change instanceof DataOperation.Replace replace) {
                return entry(
                        replace.at(),
                        contentBytes(replace.put())
                                + replace.expected().size()
                                + replace.expected().contentType().length(),
                        1);
            }
            if (change instanceof DataOperation.Invalidate invalidate) {
                return entry(invalidate.at(), invalidate.tags().bytes(), 0);
            }
            if (change instanceof DataOperation.OnEntry one) {
                return entry(one.at(), change instanceof DataOperation.Put put ? contentBytes(put) : 0, 1);
            }
            if (change instanceof Hold) {
                return range(null, 1);
            }
            if (change instanceof DataOperation.OnNamespace all) {
                return range(all.namespace(), 0);
            }
            return range(
                    change instanceof DataOperation.DeleteTagged tagged
                            ? tagged.namespace().orElse(null)
                            : null,
                    0);
        }

        private static Target entry(EntryName at, long contentBytes, int entriesMax) {
            long nameBytes = UTF8_BYTES_MAX
                    * ((long) at.namespace().name().length() + at.key().text().length());
            return new Target(at.namespace(), at, nameBytes + contentBytes + REST_BYTES_MAX, entriesMax);
        }

        private static Target range(@Nullable Namespace namespace, int entriesMax) {
            return new Target(namespace, null, RANGE_BYTES_MAX + REST_BYTES_MAX, entriesMax);
        }

        private static long contentBytes(DataOperation.Put put) {
            return put.value().size()
                    + put.tags().bytes()
                    + (long) TAG_HEAD_BYTES * put.tags().size();
        }
    }
}
