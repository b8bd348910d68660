package io.concord.jcache.codec;

/** The tags before the colon of a key, besides those of {@link Atoms}, and the marks within composed keys. */
final class KeyTags {
    static final char STRING = 's';
    static final char ILL_FORMED_STRING = 'w';
    static final char ENUM = 'e';
    static final char SERIALIZED = 'j';
    static final char RECORD = 'r';
    static final char OBJECT = 'v';
    static final char LIST = 'a';
    static final char SET = 'k';
    static final char MAP = 'p';
    static final char ENTRY = 'S';
    static final char OPTIONAL = 'o';
    static final char NULL = '0';
    static final char URI = 'R';
    static final char CLASS = 'C';

    /**
     * The tag of Spring's {@code SimpleKey}. It may hold arrays, because it compares them by their elements.
     */
    static final char ARGUMENTS = 'q';

    /** The tag of a key that the reference implementation of the JSR-107 annotations generates. It may hold arrays, too. */
    static final char GENERATED = 'g';

    static final char ARRAY = 'y';

    static final char MARK = ':';
    static final char OPEN = '(';
    static final char CLOSE = ')';
    static final char NEXT = ',';
    static final char ESCAPE = '~';

    /** The maximum nesting depth of composed keys. */
    static final int DEPTH_MAX = 16;

    private KeyTags() {}

    static boolean isComposed(char tag) {
        return switch (tag) {
            case RECORD, OBJECT, LIST, SET, MAP, ENTRY, OPTIONAL, ARGUMENTS, GENERATED, ARRAY -> true;
            default -> false;
        };
    }

    static boolean isStructure(char character) {
        return character == OPEN || character == CLOSE || character == NEXT || character == ESCAPE;
    }
}
