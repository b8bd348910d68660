package io.concord.core.protocol.readable;

import io.concord.core.protocol.readable.Structure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Limits the size and depth of a value, and hides its secrets. This protects a shared screen; it is no access control. */
public final class Excerpt {
    /** Limit of the elements of a collection, and of the fields of an object. */
    public static final int PARTS_MAX = 100;

    private static final int CHARS_MAX = 12_000;
    private static final int TEXT_CHARS_MAX = 2_000;
    private static final int NAME_CHARS_MAX = 200;
    private static final int CHARS_PER_PART = 8;
    private static final Structure HIDDEN = new Structure(Kind.HIDDEN, "", "", "(hidden)", List.of());

    private static final String WORDS =
            "pass(word|wd|phrase|code)|\\b(pass|pin|cvv|cvc)\\b|pwd|secret|token|credential|authorization|cookie"
                    + "|(api|access|private|signing|encryption|master)[-_.]?key|keystore";
    private static final Pattern SECRET_NAME = Pattern.compile(WORDS, Pattern.CASE_INSENSITIVE);

    /** An assignment to a secret name, a password in a URL, a password hash, a token, or a private key. */
    private static final Pattern SECRET_TEXT = Pattern.compile("(?i:" + WORDS + ")\\w{0,20}[\\\\\"' ]{0,3}[=:>]"
            + "|://[^/:@\\s]*+:[^/@\\s]++@|\\$(2[aby]|argon2\\w{1,2})\\$|^Bearer |\\beyJ[\\w-]{10}|PRIVATE KEY-");

    private final Function<String, List<String>> properties;
    private int chars;

    private Excerpt(Function<String, List<String>> properties) {
        this.properties = properties;
    }

    /** Returns the excerpt. The function returns the names of the properties of a Hibernate entity; empty if they are unknown. */
    public static Structure of(Structure value, Function<String, List<String>> properties) {
        return new Excerpt(properties).limited(value, CHARS_MAX, 0, false);
    }

    /** @param inColumn whether the value is in a column of unknown name, where any text may be a secret */
    private Structure limited(Structure value, int end, int depth, boolean inColumn) {
        var name = Structure.cut(value.name(), NAME_CHARS_MAX);
        var type = Structure.cut(value.type(), NAME_CHARS_MAX);
        var text = Structure.cut(value.text(), Math.max(NAME_CHARS_MAX, Math.min(TEXT_CHARS_MAX, end - chars)));
        chars += CHARS_PER_PART + name.length() + type.length() + text.length();
        if (isSecret(name) || SECRET_TEXT.matcher(text).find() || (inColumn && isText(value))) {
            return HIDDEN.named(name);
        }
        var parts = new ArrayList<Structure>();
        var all = namedParts(value);
        for (var part : all) {
            if (chars >= end || parts.size() == PARTS_MAX || depth == Structure.DEPTH_MAX) {
                parts.add(Structure.OMITTED);
                break;
            }
            // A large part leaves room for those after it.
            int share = parts.size() == all.size() - 1 ? end : end - (end - chars) / 3;
            // An embedded object is an array of further columns.
            boolean isUnnamed = value.kind() == Kind.COLUMNS && (part.name().isEmpty() || part.kind() == Kind.LIST);
            parts.add(limited(part, share, depth + 1, inColumn || isUnnamed));
        }
        return value.kind() == Kind.MAP
                ? Structure.of(Kind.OBJECT, "Map", parts).named(name)
                : new Structure(value.kind(), name, type, text, parts);
    }

    private List<Structure> namedParts(Structure value) {
        var parts = value.parts();
        var names = value.kind() == Kind.COLUMNS ? properties.apply(value.type()) : List.<String>of();
        int step = value.kind() == Kind.MAP ? 2 : 1;
        var named = new ArrayList<Structure>();
        for (int i = step - 1; i < parts.size() && named.size() <= PARTS_MAX; i += step) {
            var part = names.size() == parts.size() ? parts.get(i).named(names.get(i)) : parts.get(i);
            named.add(step == 2 ? part.named(parts.get(i - 1).line(NAME_CHARS_MAX)) : part);
        }
        if (named.stream().anyMatch(part -> Set.of("name", "key").contains(part.name()) && isSecret(part.text()))) {
            named.replaceAll(part -> part.name().equals("value") ? HIDDEN.named("value") : part);
        }
        return named;
    }

    private static boolean isText(Structure value) {
        return value.kind() == Kind.STRING || value.type().equals(ReadableValue.BYTES);
    }

    private static boolean isSecret(String name) {
        return SECRET_NAME.matcher(Structure.cut(name, NAME_CHARS_MAX)).find();
    }
}
