package io.concord.core.protocol.client;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Extracts a bearer token from the forms in which people copy it: alone, in quotation marks as it stands in JSON, as {@code Bearer
 * …}, or as the line {@code Authorization: Bearer …}.
 */
public final class BearerToken {
    private static final Pattern HEADER = Pattern.compile("^(Authorization:\\s*)?Bearer\\s+", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUOTED = Pattern.compile("^\"(.*)\"$");

    private BearerToken() {}

    /** Returns the token alone; empty if the text is not one token of visible ASCII characters. */
    public static Optional<String> read(String text) {
        var copied = HEADER.matcher(text.strip()).replaceFirst("");
        var token = QUOTED.matcher(copied).replaceFirst("$1");
        return Optional.of(token)
                .filter(found -> !found.isEmpty() && found.chars().allMatch(c -> c > ' ' && c < 0x7f));
    }
}
