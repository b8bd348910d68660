package io.concord.core.protocol.client;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Extracts a bearer token from the forms in which people copy it: alone, in quotation marks, as {@code Bearer …}, as the line
 * {@code Authorization: Bearer …}, or as the line {@code export CONCORD_TOKEN=…}.
 */
public final class BearerToken {
    private static final Pattern QUOTED = Pattern.compile("([\"'])(?<inner>.*)\\1");
    private static final Pattern VARIABLE = Pattern.compile("(?:export\\s+)?CONCORD_TOKEN=(?<inner>.*)");
    private static final Pattern HEADER = Pattern.compile("(?i)(?:Authorization:\\s*)?Bearer\\s++(?<inner>.*)");

    /** From the outside to the inside. */
    private static final List<Pattern> WRAPPERS = List.of(QUOTED, VARIABLE, QUOTED, HEADER, QUOTED);

    private BearerToken() {}

    /** Returns the token alone; empty if the text is not one token of visible ASCII characters. */
    public static Optional<String> read(String text) {
        var token = text.strip();
        for (var wrapper : WRAPPERS) {
            var wrapped = wrapper.matcher(token);
            token = wrapped.matches() ? wrapped.group("inner") : token;
        }
        return Optional.of(token)
                .filter(found -> !found.isEmpty() && found.chars().allMatch(c -> c > ' ' && c < 0x7f));
    }
}
