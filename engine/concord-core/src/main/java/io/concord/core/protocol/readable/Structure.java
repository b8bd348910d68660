package io.concord.core.protocol.readable;

import io.concord.core.format.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A key, a value, or a part of one. Parts can be shared, so a few bytes can describe a huge tree. Only an {@link Excerpt} is safe to
 * traverse or compare.
 *
 * @param name of the field that holds this part; empty for none, as for {@code type} and {@code text}
 */
public record Structure(Kind kind, String name, String type, String text, List<Structure> parts) {
    public static final Structure NULL = literal("", "null");
    public static final Structure OMITTED = new Structure(Kind.OMITTED, "", "", "…", List.of());
    static final int DEPTH_MAX = 24;

    /** Instances send these names to members. */
    public enum Kind {
        LITERAL,
        STRING,
        HIDDEN,
        /** Stands for parts beyond a limit. */
        OMITTED,
        OBJECT,
        LIST,
        /** Each key is followed by its value. */
        MAP,
        TUPLE,
        /** A key of Hibernate: the id, and the tenant if there is one. */
        ROW_KEY,
        /** Data that Hibernate stores without names. */
        COLUMNS
    }

    public Structure {
        parts = List.copyOf(parts);
    }

    public static Structure literal(String type, Object text) {
        return new Structure(Kind.LITERAL, "", type, text.toString(), List.of());
    }

    public static Structure string(String text) {
        return new Structure(Kind.STRING, "", "String", text, List.of());
    }

    public static Structure of(Kind kind, String type, List<Structure> parts) {
        return new Structure(kind, "", type, "", parts);
    }

    /** Stands for an object inside itself. */
    public static Structure cycle(String type) {
        return literal(type, "(cycle)");
    }

    public Structure named(String field) {
        return new Structure(kind, field, type, text, parts);
    }

    /** Returns the part with this name, or {@link #NULL}. */
    Structure field(String field) {
        for (var part : parts) {
            if (part.name.equals(field)) {
                return part.named("");
            }
        }
        return NULL;
    }

    /** Returns a text such as {@code Price{amount=5, currency="EUR"}}. Only nested and empty strings have quotes. */
    public String line(int charsMax) {
        if (kind == Kind.STRING && !text.isEmpty()) {
            return cut(text, charsMax);
        }
        var line = new StringBuilder();
        append(line, charsMax, 0);
        return cut(line.toString(), charsMax);
    }

    private void append(StringBuilder line, int charsMax, int depth) {
        var simple = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
        line.append(
                switch (kind) {
                    case LITERAL, HIDDEN, OMITTED -> cut(text, charsMax);
                    case STRING -> '"' + cut(text, charsMax) + '"';
                    case OBJECT, COLUMNS -> simple + "{";
                    case TUPLE -> simple + "(";
                    case ROW_KEY -> type + "#";
                    case LIST -> "[";
                    case MAP -> "{";
                });
        for (int i = 0; i < parts.size() && line.length() <= charsMax; i++) {
            var part = depth < DEPTH_MAX ? parts.get(i) : OMITTED;
            if (i > 0) {
                line.append(kind == Kind.MAP && i % 2 == 1 ? "=" : ", ");
            }
            line.append(part.name).append(part.name.isEmpty() ? "" : "=");
            part.append(line, charsMax, depth + 1);
        }
        line.append(
                switch (kind) {
                    case OBJECT, COLUMNS, MAP -> "}";
                    case TUPLE -> ")";
                    case LIST -> "]";
                    default -> "";
                });
    }

    /** Shortens a text, and replaces unpaired surrogates, which no answer can carry. */
    static String cut(String text, int charsMax) {
        var kept = text.length() <= charsMax ? text : text.substring(0, charsMax) + "…";
        return Utf8.firstLoneSurrogate(kept) < 0
                ? kept
                : new String(kept.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
