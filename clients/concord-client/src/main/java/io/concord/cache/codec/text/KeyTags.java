package io.concord.cache.codec.text;

import io.concord.jcache.codec.Elements;

/** The tags before the colon of a key, besides those of {@link Atoms}, and the marks within composed keys. */
public final class KeyTags {
    public static final char STRING = 's';
    public static final char ILL_FORMED_STRING = 'w';
    public static final char ENUM = 'e';
    public static final char SERIALIZED = 'j';
    public static final char RECORD = 'r';
    public static final char OBJECT = 'v';
    public static final char LIST = Elements.LIST;
    public static final char SET = Elements.SET;
    public static final char MAP = Elements.MAP;
    public static final char ENTRY = 'S';
    public static final char OPTIONAL = 'o';
    public static final char NULL = '0';
    public static final char URI = 'R';
    public static final char CLASS = 'C';

    /**
     * The tag of Spring's {@code SimpleKey}. It may hold arrays, because it compares them by their elements.
     */
    public static final char ARGUMENTS = 'q';

    /** The tag of a key that the reference implementation of the JSR-107 annotations generates. It may hold arrays, too. */
    public static final char GENERATED = 'g';

    public static final char ARRAY = 'y';

    public static final char MARK = ':';
    public static final char OPEN = '(';
    public static final char CLOSE = ')';
    public static final char NEXT = ',';
    public static final char ESCAPE = '~';

    /** The maximum nesting depth of composed keys. */
    public static final int DEPTH_MAX = 16;

    /** Limit of the text of a key, in bytes: half of the default limit of a value, which holds the text. */
    public static final int BYTES_MAX = 512 * 1024;

    private KeyTags() {}

    public static boolean isComposed(char tag) {
        return switch (tag) {
            case RECORD, OBJECT, LIST, SET, MAP, ENTRY, OPTIONAL, ARGUMENTS, GENERATED, ARRAY -> true;
            default -> false;
        };
    }

    public static boolean isStructure(char character) {
        return character == OPEN || character == CLOSE || character == NEXT || character == ESCAPE;
    }
}
