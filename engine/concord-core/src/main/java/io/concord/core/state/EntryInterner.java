package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Lets outcomes, contents, recent commits and history share their entries again. A snapshot has a copy for each of them, so its
 * reader would need more memory than its writer.
 */
final class EntryInterner implements UnaryOperator<Object> {
    private record Write(long revision, Key key) {}

    private final Map<Write, Entry> known =
            new TreeMap<>(Comparator.comparingLong(Write::revision).thenComparing(Write::key));
    private long revisionMin;

    /** From now on, entries with an older revision are only looked up. This bounds the table. */
    void rememberFrom(long revision) {
        revisionMin = revision;
    }

    @Override
    public Object apply(Object read) {
        if (!(read instanceof Entry entry)) {
            return read;
        }
        var write = new Write(entry.revision(), entry.key());
        var first = entry.revision() >= revisionMin ? known.putIfAbsent(write, entry) : known.get(write);
        if (first == null) {
            return entry;
        }
        var shared = first.lifetime().equals(entry.lifetime()) ? first : first.with(entry.lifetime());
        // One commit can write the same key in two namespaces.
        return shared.equals(entry) ? shared : entry;
    }
}
