package io.concord.cli.transfer;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Reads text as people save it, in UTF-8 or UTF-16, and bounds how much of it a parser can collect. */
final class TextInput extends Reader {
    /** Limit for a file that is read as a whole, and for one entry of the other files. */
    static final int CHARACTERS_MAX = 16 * 1024 * 1024;

    /** Stands for bytes that cannot be decoded. No valid text has it, unless it follows a high surrogate. */
    private static final char INVALID = (char) 0xdfff;

    private static final char BYTE_ORDER_MARK = (char) 0xfeff;

    private final Reader decoded;
    private long line = 1;
    private char previous = '\n';
    private long characters;
    private boolean hasEntries;

    TextInput(InputStream bytes) throws IOException {
        var in = new BufferedInputStream(bytes);
        in.mark(2);
        var charset = charset(in.read(), in.read());
        in.reset();
        var decoder =
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(String.valueOf(INVALID));
        var text = new PushbackReader(new InputStreamReader(in, decoder));
        int first = text.read();
        if (first >= 0 && first != BYTE_ORDER_MARK) {
            text.unread(first);
        }
        decoded = text;
    }

    /** Returns the encoding of a text that begins with these bytes. */
    static Charset charset(int first, int second) {
        if ((first == 0xff && second == 0xfe) || (first > 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (first == 0xfe && second == 0xff) || (first == 0 && second > 0)
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    /** Lets the limit apply to each entry, and begins to count for the next one. */
    void nextEntry() {
        hasEntries = true;
        characters = 0;
    }

    /** Returns the rest of the text, with line feeds as line ends. */
    String whole() throws IOException {
        var text = new StringWriter();
        transferTo(text);
        return text.toString().replace("\r\n", "\n").replace('\r', '\n');
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int count = decoded.read(buffer, offset, length);
        for (int i = 0; i < count; i++) {
            check(buffer[offset + i]);
        }
        characters += Math.max(0, count);
        if (characters > CHARACTERS_MAX) {
            throw hasEntries
                    ? new FileMistake(line, "the entry is too large; the limit is " + CHARACTERS_MAX + " characters")
                    : new FileMistake(
                            0,
                            "the file is too large; the limit is " + CHARACTERS_MAX
                                    + " characters in this format. Split it, or use JSON lines");
        }
        return count;
    }

    private void check(char next) {
        if (next == 0) {
            throw new FileMistake(line, "the file is not text: it has a zero byte. Unpack it, or save it as UTF-8");
        }
        if (next == INVALID && !Character.isHighSurrogate(previous)) {
            throw new FileMistake(line, "the file is not text in UTF-8. Unpack it, or save it in that encoding");
        }
        if (next == '\r' || (next == '\n' && previous != '\r')) {
            line++;
        }
        previous = next;
    }

    @Override
    public void close() throws IOException {
        decoded.close();
    }
}
