package io.concord.core.protocol.readable;

import io.concord.core.model.Entry;
import io.concord.core.model.TextMatcher;
import io.concord.core.protocol.readable.Structure.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The key of a cache as people write it: {@code 4711}, {@code (4711, "EUR")}, {@code Product#4711}. Any other key stays as it is. */
public final class ReadableKey {
    static final String LONG_KEY = "application/vnd.concord.long-key";

    private static final int SHOWN_CHARS_MAX = 2_000;
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,100}(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");
    private static final Pattern DECORATION = Pattern.compile("[\\s\"'()\\[\\]]");

    private final Structure key;
    private final String whole;

    /** Creates a key whose text ends after this many characters, also for searches. */
    public ReadableKey(Structure key, int charsMax) {
        this.key = key;
        this.whole = key.line(charsMax);
    }

    /** Also reads a long key, which is stored in front of its value. */
    public static ReadableKey of(Entry entry) {
        if (entry.value().contentType().equals(LONG_KEY)) {
            try {
                return of(ReadableValue.prefix(entry.value().asByteBuffer()));
            } catch (RuntimeException malformed) {
                return of(entry.key().text());
            }
        }
        return of(entry.key().text());
    }

    public static ReadableKey of(String stored) {
        return new ReadableKey(parsed(stored), SHOWN_CHARS_MAX + 2 * stored.length());
    }

    private static Structure parsed(String stored) {
        try {
            return stored.startsWith(":", 1) ? KeyParser.read(stored) : Structure.string(stored);
        } catch (RuntimeException malformed) {
            return Structure.string(stored);
        }
    }

    /** Returns the text, shortened if it is very long. Control characters are not escaped. */
    public String text() {
        return Structure.cut(whole, SHOWN_CHARS_MAX);
    }

    public boolean contains(TextMatcher search) {
        return search.isIn(whole);
    }

    /**
     * Returns whether a person can mean this key. Quotes are optional. For a composed key, so are blanks, brackets, the class, the
     * entity, the tenant and the prefix of the cache. Several keys can match, such as a number and its text.
     */
    public boolean isTypedAs(String typed) {
        var parts = key.parts();
        if (typed.equals(whole) || typed.equals(text())) {
            return true;
        }
        if (parts.isEmpty()) {
            return typed.equals('"' + whole + '"') || typed.equals("'" + whole + "'") || isLiteral(key, typed);
        }
        var forms = new ArrayList<>(List.of(key, Structure.of(Kind.TUPLE, "", parts)));
        if (key.kind() == Kind.ROW_KEY) {
            forms.add(parts.get(0));
            forms.add(Structure.of(Kind.ROW_KEY, key.type(), parts.subList(0, 1)));
        } else if (key.kind() == Kind.LIST && parts.size() == 2 && parts.get(0).kind() == Kind.STRING) {
            forms.add(parts.get(1));
        }
        var wanted = bare(typed);
        return forms.stream()
                .anyMatch(form -> bare(form.line(whole.length() + 2)).equals(wanted)
                        || isLiteral(form.parts().size() == 1 ? form.parts().get(0) : form, typed));
    }

    private boolean isLiteral(Structure form, String typed) {
        return form.kind() != Kind.STRING
                && form.parts().isEmpty()
                && canonical(form.line(whole.length() + 2)).equals(canonical(typed));
    }

    /** Returns the same text for the ways in which languages write a literal, such as {@code 5} and {@code 5.0}, or {@code true} and {@code True}. */
    public static String canonical(String literal) {
        return NUMBER.matcher(literal).matches()
                ? new BigDecimal(literal).stripTrailingZeros().toPlainString()
                : literal.toLowerCase(Locale.ROOT);
    }

    private static String bare(String text) {
        return DECORATION.matcher(text).replaceAll("");
    }
}
