package io.concord.openfeature.evaluator;

import java.util.List;

/**
 * A text that was read.
 *
 * @param root has the value null if a mistake is fatal
 * @param isStrictJson false if it has a byte-order mark, a comment or a trailing comma, or is in another format
 */
public record Document(Node root, List<Mistake> mistakes, boolean isStrictJson) {

    /** Reads JSON as people save it. Never throws an exception. */
    public static Document ofJson(String text) {
        return new JsonParser(text).document();
    }

    /** Returns a text that cannot be read. */
    public static Document broken(int line, String cause) {
        var root = new Node(null, line);
        return new Document(root, List.of(Mistake.of(root, cause).fatal()), false);
    }

    /** Returns a part of a text that was read without mistakes. */
    public static Document of(Node root) {
        return new Document(root, List.of(), true);
    }

    public boolean isBroken() {
        return mistakes.stream().anyMatch(Mistake::isFatal);
    }
}
