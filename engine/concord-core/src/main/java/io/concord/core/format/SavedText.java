package io.concord.core.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text as editors and shells save it: UTF-8 with or without a byte-order mark, or UTF-16 with one, which PowerShell writes.
 * The mark is not part of the text.
 */
public final class SavedText {
    private static final int UTF_8_MARK_BYTES = 3;
    private static final int UTF_16_MARK_BYTES = 2;

    private SavedText() {}

    /**
     * Returns the text of a file.
     *
     * @throws IOException if the file cannot be read, or has another encoding
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * Decodes the bytes of a text file.
     *
     * @throws IOException if the bytes are in another encoding
     */
    public static String decode(byte[] bytes) throws IOException {
        if (begins(bytes, 0xef, 0xbb, 0xbf)) {
            return decode(bytes, UTF_8_MARK_BYTES, StandardCharsets.UTF_8);
        }
        if (begins(bytes, 0xfe, 0xff)) {
            return decode(bytes, UTF_16_MARK_BYTES, StandardCharsets.UTF_16BE);
        }
        if (begins(bytes, 0xff, 0xfe)) {
            return decode(bytes, UTF_16_MARK_BYTES, StandardCharsets.UTF_16LE);
        }
        return decode(bytes, 0, StandardCharsets.UTF_8);
    }

    /**
     * Converts the contents of a file to UTF-8 without a mark if they are text. Returns anything else, such as a binary
     * certificate, unchanged.
     */
    public static byte[] unmarked(byte[] bytes) {
        try {
            return decode(bytes).getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            return bytes;
        }
    }

    /** Like {@link #unmarked}, and begins each PEM block on a new line. Joined files can lack that line end, or have a mark there. */
    public static byte[] pem(byte[] bytes) {
        return new String(unmarked(bytes), StandardCharsets.ISO_8859_1)
                .replace("-----BEGIN ", "\n-----BEGIN ")
                .replace("\u00ef\u00bb\u00bf\n-----", "\n-----")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean begins(byte[] bytes, int... mark) {
        if (bytes.length < mark.length) {
            return false;
        }
        for (int i = 0; i < mark.length; i++) {
            if (Byte.toUnsignedInt(bytes[i]) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    private static String decode(byte[] bytes, int from, Charset charset) throws IOException {
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, bytes.length - from))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException("the file is not text in UTF-8; save it in that encoding", e);
        }
    }
}
