package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import io.concord.core.model.TextRule;
import io.concord.core.state.RangePage.Folder;
import io.concord.core.state.RangePage.Rest;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Lists one level of a range. A key that has the separator after the prefix is in a folder, which ends with the first such
 * separator. The keys of a folder are adjacent, so counting and skipping it takes logarithmic time.
 */
public final class Folders {
    private static final TextRule SEPARATOR_RULE = TextRule.unicode("separator", 1, Limits.KEY_BYTES_MAX);

    private final String prefix;
    private final String separator;
    private final BiPredicate<String, String> startsWith;

    public Folders(String prefix, String separator) {
        this(prefix, separator, String::startsWith);
    }

    /** @param startsWith decides whether a key is in a folder; a test counts the calls */
    Folders(String prefix, String separator, BiPredicate<String, String> startsWith) {
        this.prefix = prefix;
        this.separator = SEPARATOR_RULE.check(separator);
        this.startsWith = startsWith;
    }

    /**
     * Returns the first entries and folders of a range whose keys all have the prefix.
     *
     * @param limit the maximum number of entries and folders together, at least 1
     * @param valueBytesMax the total size of the listed values at which the page ends, at least 1
     */
    public RangePage page(EntryRange range, int limit, long valueBytesMax) {
        var entries = new ArrayList<Entry>();
        var folders = new ArrayList<Folder>();
        var rest = range;
        long bytes = 0;
        while (rest.count() > 0) {
            var first = rest.first();
            var last = first.key();
            var folder = folderOf(first.key());
            if (folder.isPresent()) {
                var inside = rest.takeWhile(key -> startsWith.test(key.text(), folder.get()));
                folders.add(new Folder(folder.get(), inside.count()));
                last = inside.last().key();
            } else {
                entries.add(first);
                bytes += first.value().size();
            }
            rest = rest.after(last);
            if (rest.count() > 0 && (entries.size() + folders.size() >= limit || bytes >= valueBytesMax)) {
                var next = rest.first().key();
                var border = new Rest(last, folderOf(next).orElse(next.text()));
                return new RangePage(entries, folders, range.count() - rest.count(), Optional.of(border));
            }
        }
        return new RangePage(entries, folders, range.count(), Optional.empty());
    }

    private Optional<String> folderOf(Key key) {
        int at = key.text().indexOf(separator, prefix.length());
        return at < 0 ? Optional.empty() : Optional.of(key.text().substring(0, at + separator.length()));
    }
}
