package io.concord.cli.transfer;

import io.concord.cli.console.NodeLimits;
import io.concord.core.model.InvalidValueException;
import jakarta.json.JsonException;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.Reader;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Reads one JSON text token by token. Numbers stay as they are typed, and each mistake has a line. */
final class JsonTokens {
    /** Looking for the provider takes longer than parsing a line. */
    static final JsonProvider JSON = JsonProvider.provider();

    /** An export can be longer than the parser's default limit, and only one token of it is in memory. */
    private static final JsonParserFactory PARSERS =
            JSON.createParserFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

    /** The parser itself fails at the next level. */
    private static final int DEPTH_MAX = NodeLimits.JSON_DEPTH_MAX;

    private final JsonParser parser;
    private final long linesBefore;
    private Event event = Event.VALUE_NULL;
    private int depth;

    /** @param linesBefore number of lines of the file before this text */
    JsonTokens(Reader text, long linesBefore) {
        this.parser = PARSERS.createParser(text);
        this.linesBefore = linesBefore;
    }

    /** Reads the text up to its end. The reader finds the first token in {@link #current}. */
    void readAll(Runnable reader) throws IOException {
        try {
            next();
            reader.run();
            if (parser.hasNext()) {
                throw mistake("text follows the end of the JSON");
            }
        } catch (JsonParsingException | NoSuchElementException e) {
            long line = e instanceof JsonParsingException placed
                    ? linesBefore + Math.max(1, placed.getLocation().getLineNumber())
                    : line();
            throw new FileMistake(
                    line,
                    "this is not valid JSON, or it is cut off; look for a comment, a missing or extra comma, or a wrong quote");
        } catch (JsonException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (InvalidValueException e) {
            throw mistake(String.valueOf(e.getMessage()));
        }
        // Returns the buffer of the parser to its pool.
        parser.close();
    }

    Event current() {
        return event;
    }

    long line() {
        return linesBefore + parser.getLocation().getLineNumber();
    }

    FileMistake mistake(String reason) {
        return new FileMistake(line(), reason);
    }

    /** Passes on each name of the current object. The reader must read the value, which is then current. Returns their number. */
    int members(Consumer<String> reader) {
        require(Event.START_OBJECT, "an object");
        var names = new HashSet<String>();
        while (next() == Event.KEY_NAME) {
            var name = parser.getString();
            if (!names.add(name)) {
                throw mistake(FileMistake.quoted(name) + " is there twice; remove one");
            }
            next();
            reader.accept(name);
        }
        return names.size();
    }

    /** Passes on each index of the current array. The reader must read the element, which is then current. Returns their number. */
    int elements(IntConsumer reader) {
        require(Event.START_ARRAY, "an array");
        int count = 0;
        while (next() != Event.END_ARRAY) {
            reader.accept(count++);
        }
        return count;
    }

    String string() {
        require(Event.VALUE_STRING, "a string");
        return parser.getString();
    }

    /** Reads the current value. Returns a string without quotes, and anything else as JSON. */
    String text() {
        return event == Event.VALUE_STRING ? parser.getString() : json();
    }

    /** Reads the current value, and returns it as JSON without spaces. */
    String json() {
        var json = new StringBuilder();
        int around = event == Event.START_OBJECT || event == Event.START_ARRAY ? depth - 1 : depth;
        json.append(token());
        while (depth > around) {
            boolean endsValue = event != Event.KEY_NAME && event != Event.START_OBJECT && event != Event.START_ARRAY;
            next();
            json.append(endsValue && event != Event.END_OBJECT && event != Event.END_ARRAY ? "," : "")
                    .append(token());
        }
        return json.toString();
    }

    /** Decodes a text of this JSON. */
    byte[] base64(String member, String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw mistake("'" + member + "' is not base64, which this format demands");
        }
    }

    private String token() {
        return switch (event) {
            case START_OBJECT -> "{";
            case END_OBJECT -> "}";
            case START_ARRAY -> "[";
            case END_ARRAY -> "]";
            case KEY_NAME -> JSON.createValue(parser.getString()) + ":";
            case VALUE_STRING -> JSON.createValue(parser.getString()).toString();
            case VALUE_NUMBER -> parser.getString();
            case VALUE_TRUE -> "true";
            case VALUE_FALSE -> "false";
            case VALUE_NULL -> "null";
        };
    }

    private Event next() {
        if (depth >= DEPTH_MAX) {
            throw mistake("the JSON is nested too deeply; the limit is " + (DEPTH_MAX - 1) + " levels");
        }
        event = parser.next();
        if (event == Event.START_OBJECT || event == Event.START_ARRAY) {
            depth++;
        } else if (event == Event.END_OBJECT || event == Event.END_ARRAY) {
            depth--;
        }
        return event;
    }

    private void require(Event expected, String what) {
        if (event != expected) {
            throw mistake("this format has " + what + " here; check --format");
        }
    }
}
