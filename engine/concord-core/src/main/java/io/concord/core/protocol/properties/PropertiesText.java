package io.concord.core.protocol.properties;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the format of {@link java.util.Properties} with Spring Boot's additions: documents after {@code #---}, and {@code list[]=a,b}. */
public final class PropertiesText {
    private static final Pattern SEPARATOR = Pattern.compile("[#!]---\\s*");
    private static final Pattern NAME =
            Pattern.compile("(?s)((?:[^\\\\=: \\t\\f]|\\\\.)*+)[ \\t\\f]*+[=:]?[ \\t\\f]*+");
    private static final Pattern ELEMENT = Pattern.compile("(?s)[ \\t\\f]*+((?:[^\\\\,]|\\\\.)*+),?");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(u\\p{XDigit}{4}|.)");

    /** Bounds the memory for a list, each element of which repeats the name. */
    private static final int GROWTH_MAX = 100;

    /** Tells whether {@code #---} or {@code !---} stands between a property and the previous one. */
    public enum Separator {
        NONE,
        PRESENT,
        /** Spring Boot ignores such a separator. */
        BESIDE_COMMENT
    }

    /**
     * A property, or a list in its short form.
     *
     * @param line the number of its first line, from 1
     * @param source its joined lines, with their escapes
     * @param name can be empty
     * @param values the value, or the elements of the list
     */
    public record Property(int line, Separator separator, String source, String name, List<String> values) {
        public boolean isList() {
            return namesList(name);
        }

        /** Passes each name and value. The names of a list's elements have indexes. */
        public void forEach(BiConsumer<String, String> action) {
            for (int i = 0; i < values.size(); i++) {
                action.accept(isList() ? name.substring(0, name.lastIndexOf(']')) + i + "]" : name, values.get(i));
            }
        }
    }

    /** A Unicode escape is incomplete. The message continues a sentence about the file, and has no value, which may be a secret. */
    public static final class InvalidEscapeException extends IllegalArgumentException {
        public static final String RULE = "\\u needs four hexadecimal digits; write a backslash as \\\\";
        private static final long serialVersionUID = 1L;

        private final int line;

        private InvalidEscapeException(int line) {
            super("is not a valid properties file: " + RULE + " (line " + line + ")");
            this.line = line;
        }

        public int line() {
            return line;
        }
    }

    private final Iterator<String> lines;
    private int lineNumber;

    private PropertiesText(String text) {
        lines = text.lines().iterator();
    }

    /**
     * Returns the documents as Spring Boot reads them: it trims names, and drops a value without a name.
     *
     * @throws IllegalArgumentException if the text is invalid; the message continues a sentence about the file
     */
    public static List<Map<String, String>> documents(String text) {
        var documents = new ArrayList<Map<String, String>>();
        read(text, property -> {
            if ((long) property.name().length() * property.values().size()
                    > (long) property.source().length() * GROWTH_MAX) {
                throw new IllegalArgumentException(
                        "has a list with [] whose name is too long; write its elements with indexes");
            }
            if (!property.name().trim().isEmpty()) {
                if (documents.isEmpty() || property.separator() == Separator.PRESENT) {
                    documents.add(new LinkedHashMap<>());
                }
                property.forEach(
                        (name, value) -> documents.get(documents.size() - 1).put(name.trim(), value));
            }
        });
        return documents;
    }

    /**
     * Passes the properties in the order of the text, including repeated names.
     *
     * @throws InvalidEscapeException at the first invalid property
     */
    public static void read(String text, Consumer<Property> properties) {
        new PropertiesText(text).readAll(properties);
    }

    private void readAll(Consumer<Property> properties) {
        var separator = Separator.NONE;
        var before = "";
        while (lines.hasNext()) {
            var line = nextLine();
            var content = withoutIndent(line);
            boolean isSeparator = SEPARATOR.matcher(line).matches();
            if (content.equals("\\")) {
                // This continues nothing, so the next line can still be a comment.
                continue;
            }
            if (isSeparator && !before.startsWith(line.substring(0, 1))) {
                separator = Separator.PRESENT;
                continue;
            }
            if (content.startsWith("#") || content.startsWith("!")) {
                separator = isSeparator || separator != Separator.NONE ? Separator.BESIDE_COMMENT : Separator.NONE;
            } else if (!content.isBlank()) {
                int first = lineNumber;
                var property = parse(first, separator, joined(content));
                properties.accept(property);
                separator = property.name().trim().isEmpty() ? separator : Separator.NONE;
            }
            before = content;
        }
    }

    private String nextLine() {
        lineNumber++;
        return lines.next();
    }

    private String joined(String first) {
        var whole = new StringBuilder();
        var line = first;
        while (line.replace("\\\\", "").endsWith("\\")) {
            whole.append(line, 0, line.length() - 1);
            line = lines.hasNext() ? withoutIndent(nextLine()) : "";
        }
        return whole.append(line).toString();
    }

    private static String withoutIndent(String line) {
        int start = 0;
        while (start < line.length() && " \t\f".indexOf(line.charAt(start)) >= 0) {
            start++;
        }
        return line.substring(start);
    }

    private static Property parse(int line, Separator separator, String source) {
        var head = NAME.matcher(source).results().findFirst().orElseThrow();
        var name = unescaped(head.group(1), line);
        var value = source.substring(head.end());
        var values = namesList(name) && !value.isEmpty()
                ? ELEMENT.matcher(value)
                        .results()
                        .filter(element -> element.start() < value.length())
                        .map(element -> unescaped(element.group(1), line))
                        .toList()
                : List.of(unescaped(value, line));
        return new Property(line, separator, source, name, values);
    }

    private static boolean namesList(String name) {
        return name.trim().endsWith("[]");
    }

    private static String unescaped(String text, int line) {
        return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(character(escape.group(1), line)));
    }

    private static String character(String escape, int line) {
        return switch (escape) {
            case "t" -> "\t";
            case "n" -> "\n";
            case "r" -> "\r";
            case "f" -> "\f";
            case "u" -> throw new InvalidEscapeException(line);
            default -> escape.startsWith("u") ? Character.toString(Integer.parseInt(escape.substring(1), 16)) : escape;
        };
    }
}
