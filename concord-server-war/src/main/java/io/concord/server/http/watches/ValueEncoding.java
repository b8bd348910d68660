package io.concord.server.http.watches;

import io.concord.core.model.Value;
import io.concord.server.http.entries.ValueJson;
import io.concord.server.json.JsonText;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** How the bytes of a value are represented in JSON, so that readers can restore them. */
enum ValueEncoding {
    /** As a JSON value, if the content type says JSON and the bytes are JSON. Only line breaks between its tokens are lost. */
    JSON {
        @Override
        void write(Value value, JsonBytes out) throws IOException {
            out.onOneLine(value.asByteBuffer());
        }
    },
    /** As a string whose UTF-8 encoding is the bytes. */
    TEXT {
        @Override
        void write(Value value, JsonBytes out) throws IOException {
            out.string(value.asByteBuffer());
        }
    },
    /** As a string in Base64 (RFC 4648 §4). */
    BASE64 {
        @Override
        void write(Value value, JsonBytes out) throws IOException {
            out.base64(value.asByteBuffer());
        }
    };

    private static final int PIECE_CHARS = 1024;

    abstract void write(Value value, JsonBytes out) throws IOException;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the encoding by the same rules as {@link ValueJson}, which decodes the whole value in memory. */
    static ValueEncoding of(Value value) {
        if (!ValueJson.claimsText(value) || !isUtf8(value)) {
            return BASE64;
        }
        return ValueJson.claimsJson(value) && isJson(value) ? JSON : TEXT;
    }

    private static boolean isJson(Value value) {
        return JsonText.isEmbeddable(new String(value.toByteArray(), StandardCharsets.UTF_8));
    }

    private static boolean isUtf8(Value value) {
        var decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        var bytes = value.asByteBuffer();
        var piece = CharBuffer.allocate(Math.min(PIECE_CHARS, bytes.remaining() + 1));
        while (true) {
            var result = decoder.decode(bytes, piece, true);
            if (result.isError()) {
                return false;
            }
            if (result.isUnderflow()) {
                return true;
            }
            piece.clear();
        }
    }
}
