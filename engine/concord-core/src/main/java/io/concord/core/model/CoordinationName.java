package io.concord.core.model;

import io.concord.core.format.Utf8;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The names of locks, semaphores, elections, services and instances, and their form in paths, keys and fences. That form keeps
 * ASCII letters and digits, and after the first character also {@code . _ - : @}. It has {@code ~} and two hexadecimal digits for each
 * other byte of UTF-8: {@code orders/42} is {@code orders~2F42}. Servers and proxies refuse or decode a percent-encoded slash.
 */
public final class CoordinationName {
    /** The key of an instance has two names, with up to three characters for each byte. */
    private static final int BYTES_MAX = 160;

    private static final TextRule RULE = TextRule.unicode("the name of a lock, a service or an instance", 1, BYTES_MAX);
    private static final char ESCAPE = '~';
    private static final String KEPT = "._-:@";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private CoordinationName() {}

    /**
     * Returns the form of a name for paths, keys and fences.
     *
     * @throws InvalidValueException unless the name has 1 to 160 bytes and no control character
     */
    public static String encode(String name) {
        if (RULE.check(name).chars().anyMatch(Character::isISOControl)) {
            throw new InvalidValueException("'" + Escaped.beginning(name)
                    + "' cannot be the name of a lock, a service or an instance; remove its control characters");
        }
        var encoded = new StringBuilder(name.length());
        for (byte unit : name.getBytes(StandardCharsets.UTF_8)) {
            if (unit > 0 && (Character.isLetterOrDigit(unit) || (!encoded.isEmpty() && KEPT.indexOf(unit) >= 0))) {
                encoded.append((char) unit);
            } else {
                encoded.append(ESCAPE).append(HEX.toHexDigits(unit));
            }
        }
        return encoded.toString();
    }

    /** Returns the name that a part of a key or of a path stands for. A text whose escapes are not UTF-8 stands for itself. */
    public static String decode(String text) {
        if (text.indexOf(ESCAPE) < 0) {
            return text;
        }
        var units = text.getBytes(StandardCharsets.UTF_8);
        var bytes = new ByteArrayOutputStream();
        int next = 0;
        while (next < units.length) {
            if (isEscape(units, next)) {
                bytes.write(HexFormat.fromHexDigit(units[next + 1]) << 4 | HexFormat.fromHexDigit(units[next + 2]));
                next += 3;
            } else {
                bytes.write(units[next++]);
            }
        }
        return Utf8.decode(bytes.toByteArray()).orElse(text);
    }

    /**
     * Returns the one form of a name that a caller has sent in a path, with any of its characters escaped.
     *
     * @throws InvalidValueException as {@link #encode}
     */
    public static String ofPath(String segment) {
        return encode(decode(segment));
    }

    /** Returns whether {@link #encode} returns this text for some name. */
    public static boolean isEncoded(String text) {
        try {
            return ofPath(text).equals(text);
        } catch (InvalidValueException e) {
            return false;
        }
    }

    private static boolean isEscape(byte[] units, int at) {
        return units[at] == ESCAPE
                && at + 2 < units.length
                && HexFormat.isHexDigit(units[at + 1])
                && HexFormat.isHexDigit(units[at + 2]);
    }
}
