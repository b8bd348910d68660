package io.concord.core.protocol.readable;

import io.concord.core.format.Buffers;
import io.concord.core.format.Utf8;
import io.concord.core.model.Value;
import io.concord.core.protocol.JsonParser;
import io.concord.core.protocol.readable.Structure.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** Reads the structure of a stored value: the client's formats, JSON or text. The result has secrets, so show only its {@link Excerpt}. */
public final class ReadableValue {
    static final String BYTES = "byte[]";

    private static final int SHOWN_BYTES_MAX = 64;
    private static final String TAGGED = "application/vnd.concord.value";
    private static final int EXPANDED_BYTES_MAX = 8 * 1024 * 1024;
    private static final int JSON_PARTS_MAX = 100_000;

    private record Content(ByteBuffer bytes, boolean isTagged) {}

    private ReadableValue() {}

    /** Never throws. */
    public static Structure of(Value value) {
        try {
            var content = content(value);
            var bytes = content.bytes();
            if (content.isTagged()) {
                return tagged(bytes);
            }
            return Utf8.decode(Buffers.remaining(bytes))
                    .filter(text -> text.indexOf(0) < 0)
                    .map(ReadableValue::ofText)
                    .orElseGet(() -> ofBytes(bytes));
        } catch (RuntimeException e) {
            return Structure.literal(
                    value.contentType(), "(" + value.size() + " bytes, malformed or too large to show)");
        }
    }

    /** Returns the question that gets the property names for a row of Hibernate; empty for other values. */
    public static Optional<String> questionForProperties(Value value) {
        var row = of(value);
        if (row.kind() != Kind.COLUMNS || row.type().isEmpty()) {
            return Optional.empty();
        }
        // The label of the mapping ends the value.
        var bytes = content(value).bytes();
        bytes.position(bytes.limit() - 2 * Long.BYTES);
        return Optional.of(EntryQuery.forProperties(new UUID(bytes.getLong(), bytes.getLong()), row.type()));
    }

    /** Removes a long key and the compression. */
    private static Content content(Value value) {
        var bytes = value.asByteBuffer();
        var type = value.contentType();
        if (type.equals(ReadableKey.LONG_KEY)) {
            prefix(bytes);
            type = prefix(bytes);
        }
        boolean isTagged = type.equals(TAGGED);
        return new Content(
                isTagged && bytes.get(bytes.position()) == '%' ? expanded(Buffers.remaining(bytes)) : bytes, isTagged);
    }

    /** Shows a few bytes in hexadecimal, and many by their number. */
    public static Structure ofBytes(ByteBuffer bytes) {
        if (bytes.remaining() > SHOWN_BYTES_MAX) {
            return Structure.literal(BYTES, "(" + bytes.remaining() + " bytes)");
        }

        return Structure.literal(BYTES, "0x" + HexFormat.of().formatHex(Buffers.remaining(bytes)));
    }

    /** Returns the members of JSON, and any other text as it is. */
    public static Structure ofText(String text) {
        try {
            return text.startsWith("{") || text.startsWith("[")
                    ? new JsonStructure(text).whole()
                    : Structure.string(text);
        } catch (IllegalArgumentException notJson) {
            return Structure.string(text);
        }
    }

    private static Structure tagged(ByteBuffer bytes) {
        char tag = (char) bytes.get();
        return switch (tag) {
            case 'j', 'v' -> SerialReader.read(bytes);
            case 'x' -> ofBytes(bytes);
            case 'w' -> Structure.string(bytes.asCharBuffer().toString());
            case 's' -> ofText(new String(Buffers.remaining(bytes), StandardCharsets.UTF_8));
            default ->
                KeyParser.simple(tag, Utf8.decode(Buffers.remaining(bytes)).orElseThrow());
        };
    }

    private static ByteBuffer expanded(byte[] tagged) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(tagged, 1, tagged.length - 1))) {
            return ByteBuffer.wrap(in.readNBytes(EXPANDED_BYTES_MAX));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a text that follows its length. */
    static String prefix(ByteBuffer bytes) {
        return StandardCharsets.UTF_8
                .decode(SerialReader.take(bytes, bytes.getInt()))
                .toString();
    }

    private static final class JsonStructure extends JsonParser<Structure> {
        private int count;

        JsonStructure(String text) {
            super(text);
        }

        Structure whole() {
            var root = root();
            SerialReader.require(isAtEnd());
            return root;
        }

        @Override
        protected Structure value(@Nullable Object content, JsonParser.Place place) {
            if (content instanceof Map<?, ?> members) {
                return Structure.of(
                        Kind.OBJECT,
                        "",
                        members.entrySet().stream()
                                .map(member -> ((Structure) member.getValue()).named((String) member.getKey()))
                                .toList());
            }
            if (content instanceof List<?> elements) {
                return Structure.of(
                        Kind.LIST,
                        "",
                        elements.stream().map(Structure.class::cast).toList());
            }
            return content instanceof Structure literal ? literal : Structure.string(String.valueOf(content));
        }

        @Override
        protected Object literal(String word) {
            return Structure.literal("", word);
        }

        @Override
        protected void onExtension() {
            throw new IllegalArgumentException("the text is not strict JSON");
        }

        @Override
        protected void onDepth(int depth) {
            SerialReader.require(depth <= Structure.DEPTH_MAX && ++count <= JSON_PARTS_MAX);
        }
    }
}
