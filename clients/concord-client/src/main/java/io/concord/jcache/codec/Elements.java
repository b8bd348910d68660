package io.concord.jcache.codec;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a collection within the serialized form of a key. Holds only the elements, not the class, the capacity or the order of
 * a hash table. The names of this class and of its fields are part of the stored format.
 */
public final class Elements implements Serializable {
    private static final long serialVersionUID = 1;

    public static final char LIST = 'a';
    public static final char SET = 'k';
    public static final char MAP = 'p';

    private final char kind;

    @SuppressWarnings("serial") // Each element is checked when it is written.
    private final @Nullable Object[] elements;

    /** @param elements for a map, each key followed by its value */
    public Elements(char kind, List<? extends @Nullable Object> elements) {
        this.kind = kind;
        this.elements = elements.toArray();
    }

    private Object readResolve() throws InvalidObjectException {
        return switch (kind) {
            case LIST -> new ArrayList<>(Arrays.asList(elements));
            case SET -> new LinkedHashSet<>(Arrays.asList(elements));
            case MAP -> map();
            default -> throw new InvalidObjectException("the serialized collection has an unknown kind");
        };
    }

    private Object map() throws InvalidObjectException {
        if (elements.length % 2 != 0) {
            throw new InvalidObjectException("a map has a key without a value");
        }
        var map = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        for (int i = 0; i < elements.length; i += 2) {
            map.put(elements[i], elements[i + 1]);
        }
        return map;
    }
}
