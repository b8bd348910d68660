package io.concord.server.json;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.format.Utf8;
import jakarta.json.JsonConfig;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonLocation;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;

/** Parses text that may be JSON. */
public final class JsonText {
    /** Refuses objects that have a name twice, but ignores what comes after the value. */
    private static final JsonReaderFactory UNIQUE =
            JSON.createReaderFactory(Map.of(JsonConfig.KEY_STRATEGY, JsonConfig.KeyStrategy.NONE));

    private JsonText() {}

    /** Returns the value; empty if the text is not JSON (RFC 8259), is nested too deeply, or has too long a number. */
    static Optional<JsonValue> parse(String text) {
        // Not with a JsonReader, which ignores what comes after the value.
        try (var parser = JSON.createParser(new StringReader(text))) {
            parser.next();
            var value = parser.getValue();
            return parser.hasNext() ? Optional.empty() : Optional.of(value);
        } catch (RuntimeException e) {
            // Justification: beyond its limits the parser throws plain RuntimeException and others of its own choice.
            return Optional.empty();
        }
    }

    /** Returns the place from which on the text is not JSON; empty if the parser does not know it. */
    public static Optional<JsonLocation> error(String text) {
        try (var parser = JSON.createParser(new StringReader(text))) {
            while (parser.hasNext()) {
                parser.next();
            }
            return Optional.empty();
        } catch (JsonParsingException e) {
            return Optional.of(e.getLocation());
        } catch (RuntimeException e) {
            // Justification: as in parse.
            return Optional.empty();
        }
    }

    /**
     * Returns the value as {@link #parse} does, but empty if an object has a name twice: readers differ in which of the two
     * counts.
     */
    public static Optional<JsonValue> parseUniquely(String text) {
        return parse(text).flatMap(value -> {
            try (var reader = UNIQUE.createReader(new StringReader(text))) {
                return Optional.of(reader.readValue());
            } catch (JsonParsingException e) {
                return Optional.empty();
            }
        });
    }

    /**
     * Returns the value as {@link #parse} does, but empty if it has a lone surrogate, which is lost when the value is written as
     * JSON.
     */
    public static Optional<JsonValue> parseFaithfully(String text) {
        return parse(text).filter(value -> Utf8.firstLoneSurrogate(value.toString()) < 0);
    }
}
