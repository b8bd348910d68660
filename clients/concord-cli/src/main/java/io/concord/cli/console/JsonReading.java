package io.concord.cli.console;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/**
 * Parses JSON. A {@code JsonReader} is not enough: it ignores what follows the first value, and beyond its limits it throws
 * exceptions of any type.
 */
final class JsonReading {
    private static final JsonProvider JSON = JsonProvider.provider();

    /** Released servers put values of up to 999 levels into their answers, which have levels of their own. */
    private static final int ANSWER_DEPTH_MAX = NodeLimits.JSON_DEPTH_MAX + 100;

    /** This class counts the levels itself, so that it can name the limit. An answer can be as long as its values. */
    private static final JsonParserFactory PARSERS = JSON.createParserFactory(Map.of(
            "org.eclipse.parsson.maxDepth",
            Integer.MAX_VALUE,
            "org.eclipse.parsson.maxParsingLimit",
            Integer.MAX_VALUE));

    private JsonReading() {}

    /** Reads an answer of a server. A number that is too long or too large for a {@code BigDecimal} becomes a string. */
    static JsonObject answer(String text) throws IOException {
        try (var parser = PARSERS.createParser(new StringReader(text))) {
            if (value(parser, parser.next(), 0) instanceof JsonObject object) {
                return object;
            }
            throw new IOException("a line is not a JSON object");
        } catch (JsonException e) {
            throw new IOException("a line is not a JSON object", e);
        }
    }

    private static JsonValue value(JsonParser parser, Event event, int depth) throws IOException {
        if (depth > ANSWER_DEPTH_MAX) {
            throw new IOException("a line has more than " + ANSWER_DEPTH_MAX + " levels of brackets");
        }
        if (event == Event.START_OBJECT) {
            var object = JSON.createObjectBuilder();
            while (parser.next() != Event.END_OBJECT) {
                object.add(parser.getString(), value(parser, parser.next(), depth + 1));
            }
            return object.build();
        }
        if (event == Event.START_ARRAY) {
            var array = JSON.createArrayBuilder();
            for (var next = parser.next(); next != Event.END_ARRAY; next = parser.next()) {
                array.add(value(parser, next, depth + 1));
            }
            return array.build();
        }
        if (event != Event.VALUE_NUMBER) {
            return parser.getValue();
        }
        var digits = parser.getString();
        return number(digits).<JsonValue>map(JSON::createValue).orElseGet(() -> JSON.createValue(digits));
    }

    private static Optional<BigDecimal> number(String digits) {
        try {
            return digits.length() > NodeLimits.JSON_NUMBER_LENGTH_MAX
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(digits));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Checks a text of the user: exactly one value, within the limits of a node.
     *
     * @param firstLine number of its first line in the file
     */
    static void check(String text, long firstLine) throws IOException {
        int depth = -1;
        try (var parser = PARSERS.createParser(new StringReader(text))) {
            while (parser.hasNext()) {
                var event = parser.next();
                depth = Math.max(0, depth) + levels(event);
                if (depth > NodeLimits.JSON_DEPTH_MAX) {
                    throw new IOException("line " + line(parser, firstLine) + " is nested too deeply; the limit is "
                            + NodeLimits.JSON_DEPTH_MAX + " levels of brackets");
                }
                if (event == Event.VALUE_NUMBER && number(parser.getString()).isEmpty()) {
                    throw new IOException("line " + line(parser, firstLine) + " has too large a number; the limit is "
                            + NodeLimits.JSON_NUMBER_LENGTH_MAX + " characters and an exponent of 9 digits");
                }
            }
        } catch (JsonParsingException e) {
            var place = "from line " + (firstLine - 1 + e.getLocation().getLineNumber()) + ", column "
                    + e.getLocation().getColumnNumber() + " on; ";
            throw new IOException(
                    "it is not valid JSON " + place
                            + (depth == 0
                                    ? "more follows after the end of the first value"
                                    : "look for a missing or extra comma, or a missing quote"),
                    e);
        }
    }

    private static int levels(Event event) {
        return switch (event) {
            case START_OBJECT, START_ARRAY -> 1;
            case END_OBJECT, END_ARRAY -> -1;
            default -> 0;
        };
    }

    private static long line(JsonParser parser, long firstLine) {
        return firstLine - 1 + parser.getLocation().getLineNumber();
    }
}
