package io.concord.server.http.callers;

import io.concord.core.format.Utf8;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.config.JwtOptions;
import io.concord.server.config.ProviderRules;
import io.concord.server.json.JsonText;
import io.concord.server.service.RequestFailure;
import io.concord.server.token.Base64Url;
import io.concord.server.token.TokenRefusal;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a token of an identity provider in addition to its signature. The token must be unambiguous (RFC 7515 §2, §4 and RFC
 * 8725), have the right issuer and audience, be valid now and for a limited time, and have claims of the right types. Libraries
 * are lenient here, each in its own way. The check runs before the signature is verified and does not authenticate a caller by
 * itself.
 */
final class TokenForm {
    /** Seconds since 1970 without an exponent. Twelve digits reach beyond the year 9999; fractions go down to nanoseconds. */
    private static final Pattern SECONDS = Pattern.compile("(0|[1-9][0-9]{0,11})(\\.[0-9]{1,9})?");

    /** Names of signature algorithms (RFC 7518 §3.1). */
    private static final Pattern ALGORITHM = Pattern.compile("[A-Z]{2}[0-9]{3}|EdDSA|none");

    /** Accepted types, among them that of access tokens (RFC 9068). Tokens of other types do not give access. */
    private static final Set<String> TYPES = Set.of("jwt", "at+jwt", "application/jwt", "application/at+jwt");

    /** Headers that change the meaning of the rest. Concord supports none of these extensions. */
    private static final List<String> EXTENSIONS = List.of("crit", "b64", "zip", "enc", "cty");

    private final ProviderRules rules;
    private final Duration clockSkew;
    private final Instant now;

    TokenForm(ProviderRules rules, Duration clockSkew, Instant now) {
        this.rules = rules;
        this.clockSkew = clockSkew;
        this.now = now;
    }

    /**
     * When a token expires, by its {@code exp} or its age, and, if it says so, when it was issued. In whole seconds, because the
     * container reads no fractions.
     */
    record Times(Instant expires, Optional<Instant> issued) {}

    /**
     * Returns the times of a token that is acceptable if its signature is valid.
     *
     * @param raw the text after {@code Bearer}
     * @throws RequestFailure {@link ErrorCode#UNAUTHORIZED} if a rule is violated; names the rule, but no claims of the token
     */
    Times check(String raw) {
        var parts = raw.split("\\.", -1);
        if (parts.length != 3) {
            throw new TokenRefusal("it must have three parts");
        }
        Base64Url.decode(parts[2]);
        checkHeader(object(parts[0], "the header"));
        return checkClaims(object(parts[1], "the claims"));
    }

    /** Returns the claims of a token that has passed {@link #check}. */
    static JsonObject claimsOf(String raw) {
        return object(raw.split("\\.", -1)[1], "the claims");
    }

    private void checkHeader(JsonObject header) {
        if (!(header.get("alg") instanceof JsonString algorithm)) {
            throw new TokenRefusal("'alg' in its header must be a string");
        }
        if (!algorithm.getString().equals(rules.algorithm())) {
            throw new TokenRefusal("it is signed with "
                    + (ALGORITHM.matcher(algorithm.getString()).matches()
                            ? algorithm.getString()
                            : "an unknown algorithm")
                    + ", but this server accepts only " + rules.algorithm() + " (mp.jwt.verify.publickey.algorithm)");
        }
        checkText(header, "kid");
        if (header.containsKey("typ")
                && !(header.get("typ") instanceof JsonString type
                        && TYPES.contains(type.getString().toLowerCase(Locale.ROOT)))) {
            throw new TokenRefusal("'typ' in its header must be JWT or at+jwt");
        }
        EXTENSIONS.stream().filter(header::containsKey).forEach(name -> {
            throw new TokenRefusal("'" + name + "' in its header is an extension that Concord does not support");
        });
    }

    private Times checkClaims(JsonObject claims) {
        List.of("sub", "jti").forEach(name -> checkText(claims, name));
        if (!(claims.get("iss") instanceof JsonString issuer
                && issuer.getString().equals(rules.issuer()))) {
            throw new TokenRefusal("'iss' must be the issuer in mp.jwt.verify.issuer", "'" + rules.issuer() + "'");
        }
        if (!isForUs(claims.get("aud"))) {
            throw new TokenRefusal(
                    "'aud' must be a string or an array of strings, with one of mp.jwt.verify.audiences",
                    rules.audiences().stream().sorted().collect(Collectors.joining("', '", "'", "'")));
        }
        if (rules.groups().listedClaims().isEmpty()
                && claims.containsKey("groups")
                && !(claims.get("groups") instanceof JsonArray groups && isTexts(groups))) {
            throw new TokenRefusal("'groups' must be an array of strings, unless concord.auth.groups-claims is set");
        }
        if (claims.getString("sub", "").isEmpty()) {
            throw new TokenRefusal("it must have 'sub'");
        }
        return checkTimes(claims);
    }

    private boolean isForUs(@Nullable JsonValue audience) {
        if (audience instanceof JsonArray several) {
            return isTexts(several)
                    && several.getValuesAs(JsonString.class).stream()
                            .anyMatch(one -> rules.audiences().contains(one.getString()));
        }
        return audience instanceof JsonString one && rules.audiences().contains(one.getString());
    }

    private Times checkTimes(JsonObject claims) {
        var expires = seconds(claims, "exp").orElseThrow(() -> new TokenRefusal("it must have 'exp'"));
        if (!now.isBefore(expires.plus(clockSkew))) {
            throw refusalOfTime("it has expired ('exp')");
        }
        var begin = now.plus(clockSkew);
        seconds(claims, "nbf").filter(begin::isBefore).ifPresent(early -> {
            throw refusalOfTime("'nbf' must not be in the future");
        });
        var issued = seconds(claims, "iat");
        issued.filter(begin::isBefore).ifPresent(early -> {
            throw refusalOfTime("'iat' must not be in the future");
        });
        var lifetimeMax = rules.lifetimeMax();
        if (expires.isAfter(now.plus(lifetimeMax))
                || issued.filter(at -> expires.isAfter(at.plus(lifetimeMax))).isPresent()) {
            throw new TokenRefusal("it must be valid for at most " + lifetimeMax.toSeconds()
                    + " s (concord.auth.token-lifetime-seconds-max); request one that expires sooner");
        }
        return new Times(checkAge(issued).filter(expires::isAfter).orElse(expires), issued);
    }

    /** Returns when the token reaches its maximum age; empty if it has none. */
    private Optional<Instant> checkAge(Optional<Instant> issued) {
        var standardAge = rules.options().ageMax();
        if (standardAge.isPresent() && issued.isEmpty()) {
            throw new TokenRefusal("it must have 'iat', because " + JwtOptions.AGE + " is set");
        }
        var tooOld = issued.filter(at -> !rules.ageMax().isZero()).map(at -> at.plus(rules.ageMax()));
        if (tooOld.filter(end -> !now.isBefore(end.plus(clockSkew))).isPresent()) {
            var setting = standardAge.equals(Optional.of(rules.ageMax()))
                    ? JwtOptions.AGE
                    : "concord.auth.token-age-seconds-max";
            throw refusalOfTime("'iat' must be at most " + rules.ageMax().toSeconds() + " s ago (" + setting + ")");
        }
        return tooOld;
    }

    private TokenRefusal refusalOfTime(String why) {
        return rules.options().clockSkew().isPresent()
                ? TokenRefusal.ofTime(why, now, clockSkew, JwtOptions.CLOCK_SKEW)
                : TokenRefusal.ofTime(why, now, clockSkew);
    }

    private static boolean isTexts(JsonArray array) {
        return array.stream().allMatch(JsonString.class::isInstance);
    }

    /** Checks that a member, if present, is a string that can be shown in one line. */
    private static void checkText(JsonObject object, String name) {
        if (object.containsKey(name)
                && !(object.get(name) instanceof JsonString text
                        && text.getString().chars().noneMatch(Character::isISOControl))) {
            throw new TokenRefusal("'" + name + "' must be a string without control characters");
        }
    }

    /** Returns a time (RFC 7519 §2) without its fraction; empty if the claim is absent. */
    private static Optional<Instant> seconds(JsonObject claims, String name) {
        if (!claims.containsKey(name)) {
            return Optional.empty();
        }
        if (claims.get(name) instanceof JsonNumber number
                && SECONDS.matcher(number.toString()).matches()) {
            return Optional.of(Instant.ofEpochSecond(number.longValue()));
        }
        throw new TokenRefusal("'" + name + "' must be a number of seconds without an exponent");
    }

    private static JsonObject object(String part, String what) {
        var text = Utf8.decode(Base64Url.decode(part)).orElseThrow(() -> new TokenRefusal(what + " must be UTF-8"));
        return JsonText.parseUniquely(text)
                .filter(JsonObject.class::isInstance)
                .map(JsonValue::asJsonObject)
                .orElseThrow(() -> new TokenRefusal(what + " must be one JSON object without duplicate names"));
    }
}
