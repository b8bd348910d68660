package io.concord.core.state;

import io.concord.core.format.Utf8;
import io.concord.core.model.Entry;
import io.concord.core.model.Limits;
import io.concord.core.model.TextMatcher;
import io.concord.core.model.TextRule;
import io.concord.core.protocol.readable.ReadableKey;
import io.concord.core.state.RangePage.Rest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the entries whose key, {@link ReadableKey} or value contains a text, ignoring case. There is no index, so each page has a limit of work. */
public final class Search {
    /** The maximum number of entries that a page examines. */
    public static final int ENTRIES_MAX = 10_000;

    /** The total size of examined keys and values at which a page ends. Its last value is examined to the end. */
    public static final long BYTES_MAX = 4L * 1024 * 1024;

    private static final TextRule TEXT_RULE = TextRule.unicode("search text", 1, Limits.KEY_BYTES_MAX);

    private final String text;

    public Search(String text) {
        this.text = checked(text);
    }

    /** Refuses an empty or overlong search text. */
    public static String checked(String text) {
        return TEXT_RULE.check(text);
    }

    /**
     * Returns the first matches in a range. A page can be empty and yet not be the last.
     *
     * @param limit the maximum number of matches, at least 1
     */
    public RangePage page(EntryRange range, int limit) {
        var matcher = new TextMatcher(text);
        var found = new ArrayList<Entry>();
        int examined = 0;
        long bytes = 0;
        for (var each = range.iterator(); each.hasNext(); ) {
            var entry = each.next();
            if (matcher.isIn(entry.key().text())
                    || matcher.isIn(entry.value().asByteBuffer())
                    || ReadableKey.of(entry).contains(matcher)) {
                found.add(entry);
            }
            examined++;
            bytes += Utf8.lengthBytes(entry.key().text()) + entry.value().size();
            if (each.hasNext() && (found.size() >= limit || examined >= ENTRIES_MAX || bytes >= BYTES_MAX)) {
                var border = new Rest(entry.key(), each.next().key().text());
                return new RangePage(found, List.of(), examined, Optional.of(border));
            }
        }
        return new RangePage(found, List.of(), examined, Optional.empty());
    }
}
