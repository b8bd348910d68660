package io.concord.cache.codec.keys;

import io.concord.cache.codec.text.Atoms;
import io.concord.cache.codec.text.KeyTags;
import io.concord.cache.codec.text.Texts;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import org.jspecify.annotations.Nullable;

/** Computes the fingerprint of a {@code Long}, an {@code Integer} or a short {@code String} without encoding the key. */
public final class ScalarKeys {
    private static final int TAG_LENGTH = 2;

    /** A character takes at most three bytes. The name of a longer text can be a digest. */
    private static final int TEXT_LENGTH_MAX = Limits.KEY_BYTES_MAX / 3 - TAG_LENGTH;

    private ScalarKeys() {}

    public static boolean isScalar(Object key) {
        return key instanceof Long
                || key instanceof Integer
                || (key instanceof String text && text.length() <= TEXT_LENGTH_MAX && Texts.isWellFormed(text));
    }

    static Key name(Object key) {
        return new Key("" + tag(key) + KeyTags.MARK + key);
    }

    /** Reverses {@link #name}. Returns null for the name of a key of another class. */
    public static @Nullable Object keyOf(Key name) {
        var text = name.text();
        if (text.indexOf(KeyTags.MARK) != 1) {
            return null;
        }
        try {
            return switch (text.charAt(0)) {
                case Atoms.LONG -> Long.valueOf(text.substring(TAG_LENGTH));
                case Atoms.INTEGER -> Integer.valueOf(text.substring(TAG_LENGTH));
                case KeyTags.STRING -> text.substring(TAG_LENGTH);
                default -> null;
            };
        } catch (NumberFormatException e) {
            // The store accepts any name over HTTP.
            return null;
        }
    }

    /** Returns the fingerprint of {@link #name}. */
    static int fingerprint(Object key) {
        long state = Key.continueFingerprint(Key.continueFingerprint(0, tag(key)), KeyTags.MARK);
        if (key instanceof Number number && number.longValue() >= 0) {
            return (int) withDigits(state, number.longValue());
        }
        var text = key.toString();
        for (int i = 0; i < text.length(); i++) {
            state = Key.continueFingerprint(state, text.charAt(i));
        }
        return (int) state;
    }

    private static long withDigits(long state, long number) {
        return Key.continueFingerprint(
                number < 10 ? state : withDigits(state, number / 10), (char) ('0' + number % 10));
    }

    private static char tag(Object key) {
        if (key instanceof String) {
            return KeyTags.STRING;
        }
        return key instanceof Long ? Atoms.LONG : Atoms.INTEGER;
    }
}
