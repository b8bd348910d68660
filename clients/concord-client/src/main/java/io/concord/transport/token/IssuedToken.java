package io.concord.transport.token;

import io.concord.core.format.FormatException;
import io.concord.core.format.SavedText;
import io.concord.core.protocol.client.BearerToken;
import io.concord.core.protocol.client.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A token of an identity provider, and how long it is valid. Its text never shows the token. */
record IssuedToken(String token, Duration lifetime) {
    private static final long UNKNOWN_SECONDS = 300;
    private static final long SECONDS_MAX = 86_400;
    private static final Pattern SECONDS = Pattern.compile("([1-9]\\d{0,17})(\\.\\d+)?");

    /** Reads a successful answer (RFC 6749 §5.1); empty if it has no usable token. */
    static Optional<IssuedToken> of(Map<String, String> answer) {
        return BearerToken.read(answer.getOrDefault("access_token", "")).map(token -> {
            long seconds = seconds(answer, "expires_in")
                    .or(() -> claimedSeconds(token))
                    .orElse(UNKNOWN_SECONDS);
            return new IssuedToken(token, Duration.ofSeconds(Math.min(seconds, SECONDS_MAX)));
        });
    }

    /** Returns the members of a JSON object as text, without those that are null. Any other input has none. */
    static Map<String, String> members(byte[] json) {
        try {
            return Json.parse(SavedText.decode(json)).members().entrySet().stream()
                    .filter(member -> !member.getValue().text().equals("null"))
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, member -> member.getValue().text()));
        } catch (IOException | FormatException | StackOverflowError notJson) {

            return Map.of();
        }
    }

    /** Prefers the claim {@code iat} to the clock of this machine, which may differ from the provider's. */
    private static Optional<Long> claimedSeconds(String token) {
        var parts = token.split("\\.", -1);
        try {
            var claims = members(Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : ""));
            long issued = seconds(claims, "iat").orElseGet(() -> Instant.now().getEpochSecond());
            return seconds(claims, "exp").map(end -> end - issued).filter(seconds -> seconds > 0);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static Optional<Long> seconds(Map<String, String> members, String name) {
        var number = SECONDS.matcher(members.getOrDefault(name, ""));
        return number.matches() ? Optional.of(Long.parseLong(number.group(1))) : Optional.empty();
    }

    @Override
    public String toString() {
        return "IssuedToken[" + lifetime + "]";
    }
}
