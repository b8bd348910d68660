package io.concord.core.protocol.readable;

import io.concord.core.protocol.readable.Structure.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;

/** Reads the tagged text of a key, as docs/reference/client-formats.md defines it. Other text throws a {@link RuntimeException}. */
final class KeyParser {
    private static final String COMPOSED = "rvakpSoqgy";

    private final String text;
    private int at;

    private KeyParser(String text) {
        this.text = text;
    }

    static Structure read(String text) {
        var parser = new KeyParser(text);
        var key = parser.next(0);
        SerialReader.require(parser.at == text.length());
        return key;
    }

    private Structure next(int depth) {
        char tag = text.charAt(at++);
        SerialReader.require(skip(':') && depth < Structure.DEPTH_MAX);
        if (COMPOSED.indexOf(tag) < 0) {
            if (depth == 0) {
                at = text.length();
            }
            return simple(tag, depth == 0 ? text.substring(2) : word());
        }
        var type = word();
        var parts = new ArrayList<Structure>();
        SerialReader.require(skip('('));
        while (!skip(')')) {
            SerialReader.require(parts.isEmpty() || skip(','));
            parts.add(next(depth + 1));
        }
        return switch (tag) {
            case 'a', 'k', 'y' -> Structure.of(Kind.LIST, "", parts);
            case 'p', 'S' -> Structure.of(Kind.MAP, "", parts);
            default -> Structure.of(Kind.TUPLE, tag == 'o' ? "Optional" : type, parts);
        };
    }

    static Structure simple(char tag, String text) {
        return switch (tag) {
            case 's' -> Structure.string(text);
            case 'w' -> Structure.string(decoded(text).asCharBuffer().toString());
            case 'j' -> SerialReader.read(decoded(text));
            case 'e' ->
                Structure.literal(text.substring(0, text.lastIndexOf(':')), text.substring(text.lastIndexOf(':') + 1));
            case 'f' -> Structure.literal("", Float.parseFloat(Structure.cut(text, 32)));
            case 'd' -> Structure.literal("", Double.parseDouble(Structure.cut(text, 32)));
            case '#' -> Structure.literal("", "#:" + text);
            default -> tag == '0' && text.isEmpty() ? Structure.NULL : Structure.literal("", text);
        };
    }

    private static ByteBuffer decoded(String base64) {
        return ByteBuffer.wrap(Base64.getUrlDecoder().decode(base64));
    }

    private String word() {
        var word = new StringBuilder();
        while ("(),".indexOf(text.charAt(at)) < 0) {
            skip('~');
            word.append(text.charAt(at++));
        }
        return word.toString();
    }

    private boolean skip(char wanted) {
        boolean isNext = text.charAt(at) == wanted;
        at += isNext ? 1 : 0;
        return isNext;
    }
}
