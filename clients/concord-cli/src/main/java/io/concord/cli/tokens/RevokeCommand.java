package io.concord.cli.tokens;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteCluster;
import io.concord.core.model.Escaped;
import io.concord.core.model.Limits;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.client.BearerToken;
import io.concord.core.token.IssuedToken;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code concord token revoke}: reads a token on this machine, and sends and prints only its id. */
@Command(
        name = "revoke",
        description = "Revokes tokens. All nodes refuse them, and their watches end.",
        exitCodeList = ExitCodes.NOT_FOUND_TEXT)
final class RevokeCommand extends ChangeCommand {
    /** The length of Concord's ids. A longer word can be a secret, so no request or message has it. */
    private static final int ID_CHARACTERS = 24;

    /** The server refuses a longer id, and answers that a shorter one does not exist. */
    private static final int ID_CHARACTERS_MAX = 64;

    private static final int INPUT_BYTES_MAX = 1024 * 1024;

    /** Nodes accept a token for a while after it has expired, and their clocks differ from that of this machine. */
    private static final Duration MARGIN = Duration.ofHours(1);

    /** The server refuses the year 9999. */
    private static final Instant EXPIRY_MAX =
            Instant.ofEpochMilli(Limits.TIME_MILLIS_MAX).minus(Duration.ofDays(366));

    private static final String OTHER_WAYS = ". Give the whole token, or an id from 'concord token list'."
            + " For a provider's token, 'concord token revocation add' also takes --token-id or --subject";

    @Parameters(
            paramLabel = "TOKEN",
            arity = "1..*",
            description = "Tokens, also of your identity provider, or ids from 'concord token list'."
                    + " - reads them from standard input, which keeps them out of the shell's history.")
    private List<String> given = List.of();

    @Override
    public Integer call() {
        var words = given.stream()
                .map(argument -> argument.equals("-") ? standardInput() : argument)
                .flatMap(String::lines)
                .flatMap(line -> Stream.of(unwrapped(line).split("\\s+")))
                .filter(word -> !word.matches("(?i)|authorization:|bearer|export"))
                .map(RevokeCommand::unwrapped)
                .toList();
        if (words.isEmpty()) {
            throw usage("the input is empty; give a token or its id");
        }
        var cluster = access().cluster();
        for (var word : words) {
            var id = word.length() <= ID_CHARACTERS ? revokeId(cluster, word) : revokeToken(cluster, claims(word));
            if (isJson()) {
                print(Json.createObjectBuilder()
                        .add("id", id)
                        .add("revoked", true)
                        .build());
            } else {
                terminal().err().println("token " + Escaped.text(id) + " is revoked");
            }
        }
        return ExitCodes.OK;
    }

    private static String unwrapped(String text) {
        return BearerToken.read(text).orElse(text);
    }

    private String standardInput() {
        var input = input(null);
        try {
            return input.text(INPUT_BYTES_MAX, "for tokens");
        } catch (IOException e) {
            throw input.unreadable("the tokens", e);
        }
    }

    private static JsonObject claims(String token) {
        var claims = TokenContents.of(token).orElse(JsonValue.EMPTY_JSON_OBJECT);
        if (claims.getString("iss", "").isEmpty()) {
            throw new CommandFailure(
                    token.length() <= ID_CHARACTERS_MAX ? ExitCodes.NOT_FOUND : ExitCodes.REFUSED,
                    "a text of " + token.length() + " characters is not revoked: it is neither one of Concord's ids"
                            + " nor a readable token" + OTHER_WAYS);
        }
        if (claims.getString("jti", "").isEmpty()) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    "the token is not revoked, because it has no id ('jti'). Revoke all tokens of its subject with"
                            + " 'concord token revocation add --issuer ISSUER --subject SUBJECT'. Its issuer is '"
                            + Escaped.text(claims.getString("iss")) + "', and its subject is '"
                            + Escaped.text(claims.getString("sub", "")) + "'");
        }
        return claims;
    }

    private static String revokeId(RemoteCluster cluster, String id) {
        cluster.send(Request.delete(Routes.TOKENS + "/" + Request.encoded(id)));
        return id;
    }

    /** Returns the id of the token. */
    private static String revokeToken(RemoteCluster cluster, JsonObject claims) {
        var id = claims.getString("jti");
        var issuer = claims.getString("iss");
        if (issuer.equals(IssuedToken.ISSUER)) {
            return revokeId(cluster, id);
        }
        var body = Json.createObjectBuilder().add("issuer", issuer).add("tokenId", id);
        until(claims).ifPresent(end -> body.add("until", end.toString()));
        cluster.send(Request.post(Routes.REVOCATIONS).json(body.build().toString()));
        return id;
    }

    /** Returns when no node accepts the token any more; empty if that is unknown. */
    private static Optional<Instant> until(JsonObject claims) {
        try {
            var now = Instant.now();
            return Optional.of(Instant.parse(claims.getString("exp", "")))
                    .filter(EXPIRY_MAX::isAfter)
                    .map(expiry -> (expiry.isAfter(now) ? expiry : now).plus(MARGIN));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
