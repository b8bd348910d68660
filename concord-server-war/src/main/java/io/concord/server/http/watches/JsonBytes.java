package io.concord.server.http.watches;

import io.concord.core.protocol.JsonStrings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes JSON to a stream in UTF-8, piece by piece, so that a value of megabytes is never in memory twice. */
final class JsonBytes {
    /** A multiple of three, so that the encoded pieces of a value together are the encoding of the whole value. */
    private static final int BASE64_PIECE_BYTES = 3 << 10;

    private final PassingBuffer out;

    JsonBytes(OutputStream out) {
        this.out = new PassingBuffer(out);
    }

    /** Returns the number of bytes written so far. */
    long count() {
        return out.count();
    }

    /** Writes text without quotes or escapes. */
    JsonBytes raw(String text) throws IOException {
        for (var octet : text.getBytes(StandardCharsets.UTF_8)) {
            write(octet);
        }
        return this;
    }

    JsonBytes number(long number) throws IOException {
        return raw(Long.toString(number));
    }

    /** Writes a string with its quotes. */
    JsonBytes string(String text) throws IOException {
        return string(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Writes bytes that are UTF-8 as a string with its quotes. */
    JsonBytes string(ByteBuffer utf8) throws IOException {
        write('"');
        while (utf8.hasRemaining()) {
            escaped(utf8.get());
        }
        write('"');
        return this;
    }

    /** Writes bytes as a string in Base64 with its quotes. */
    JsonBytes base64(ByteBuffer bytes) throws IOException {
        write('"');
        while (bytes.hasRemaining()) {
            var piece = new byte[Math.min(BASE64_PIECE_BYTES, bytes.remaining())];
            bytes.get(piece);
            for (var octet : Base64.getEncoder().encode(piece)) {
                write(octet);
            }
        }
        write('"');
        return this;
    }

    /** Writes valid JSON on one line. Replaces each line break by a blank, since it can only be white space between tokens. */
    JsonBytes onOneLine(ByteBuffer json) throws IOException {
        while (json.hasRemaining()) {
            var octet = json.get();
            write(octet == '\n' || octet == '\r' ? (byte) ' ' : octet);
        }
        return this;
    }

    /** Writes everything to the stream and flushes the stream to the network. */
    void flush() throws IOException {
        out.flush();
    }

    private void escaped(byte octet) throws IOException {
        if (JsonStrings.needsEscape(octet & 0xff)) {
            raw(JsonStrings.escape((char) octet));
        } else {
            write(octet);
        }
    }

    private void write(char ascii) throws IOException {
        write((byte) ascii);
    }

    private void write(byte octet) throws IOException {
        out.write(octet);
    }
}
