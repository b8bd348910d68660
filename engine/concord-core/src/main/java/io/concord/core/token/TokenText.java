package io.concord.core.token;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Recognizes a JWT in a text that a person has pasted, so that the token stays out of messages and of the store. */
public final class TokenText {
    /** Two JSON objects in Base64, and the rest. The lengths keep names with a dot from matching. */
    private static final Pattern JWT =
            Pattern.compile("(?<![\\w-])(?:ey[AJ]|ew[o0])[\\w-]{15,}+\\.(?:ey[AJ]|ew[o0])[\\w-]{15,}+[\\w.-]*+");

    public static final String HIDDEN = "(hidden)";

    private TokenText() {}

    /** Returns the first token in the text. It can be damaged. */
    public static Optional<String> find(String text) {
        return JWT.matcher(text).results().findFirst().map(MatchResult::group);
    }

    /** Returns the text with {@link #HIDDEN} in place of each token. */
    public static String hidden(String text) {
        return JWT.matcher(text).replaceAll(HIDDEN);
    }
}
