package io.concord.core.protocol.readable;

import io.concord.core.model.TextMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the best matches in one cache. Whole words come first, so that 1042 and 4200 do not displace 42. Not thread-safe. */
public final class Matches<T> {
    private final int limit;
    private final @Nullable TextMatcher text;
    private final Pattern word;
    private final @Nullable String composedKey;
    private final List<T> whole = new ArrayList<>();
    private final List<T> partial = new ArrayList<>();

    public Matches(EntryQuery query) {
        this.limit = query.limit();
        this.text = query.search().isEmpty() ? null : new TextMatcher(query.search());
        this.word = Pattern.compile("(?iu)(?<![\\p{L}\\d])" + Pattern.quote(query.search()) + "(?![\\p{L}\\d])");
        this.composedKey = query.search().contains(",") ? query.search() : null;
    }

    public void offer(T entry, ReadableKey key, List<String> tags) {
        boolean isTyped = composedKey != null && key.isTypedAs(composedKey);
        if (isTyped || text == null || key.contains(text) || tags.stream().anyMatch(text::isIn)) {
            var found = isTyped || isWhole(key.text()) || tags.stream().anyMatch(this::isWhole) ? whole : partial;
            if (found.size() <= limit) {
                found.add(entry);
            }
        }
    }

    public boolean isWhole(String key) {
        return text == null || word.matcher(key).find();
    }

    /** Returns whether no further entry can change the result. */
    public boolean isFull() {
        return whole.size() > limit;
    }

    public boolean hasMore() {
        return whole.size() + partial.size() > limit;
    }

    public List<T> best() {
        return Stream.concat(whole.stream(), partial.stream()).limit(limit).toList();
    }
}
