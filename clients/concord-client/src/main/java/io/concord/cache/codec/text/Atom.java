package io.concord.cache.codec.text;

import io.concord.jcache.api.UndecodableException;
import java.util.function.Function;

/**
 * A type whose values have exactly one text each, in keys and in values: equal values have the same text, unequal values
 * different ones. Text that can be parsed but is not in this canonical form is refused.
 *
 * @param tag the character in front of the text
 * @param textMax limit of the text in characters; longer text is refused before it is parsed
 */
public record Atom<T>(char tag, Class<T> type, int textMax, Function<T, String> toText, Function<String, T> fromText) {

    public String text(Object value) {
        return toText.apply(type.cast(value));
    }

    public T read(String text) {
        if (text.length() > textMax) {
            throw new UndecodableException("the text of a " + type.getSimpleName() + " has " + text.length()
                    + " characters; the limit is " + textMax);
        }
        var value = parsed(text);
        if (!toText.apply(value).equals(text)) {
            throw new UndecodableException("the text of a " + type.getSimpleName() + " is not in its canonical form");
        }
        return value;
    }

    private T parsed(String text) {
        try {
            return fromText.apply(text);
        } catch (RuntimeException e) {
            throw new UndecodableException("the text of a " + type.getSimpleName() + " cannot be parsed", e);
        }
    }
}
