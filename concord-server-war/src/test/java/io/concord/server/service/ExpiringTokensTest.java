package io.concord.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.command.Administration;
import io.concord.core.command.Command;
import io.concord.core.command.Origin;
import io.concord.core.doctor.ExpiringToken;
import io.concord.core.model.Author;
import io.concord.core.model.RequestId;
import io.concord.core.model.Token;
import io.concord.core.model.TokenSelector;
import io.concord.core.state.Keyspace;
import io.concord.core.token.TokenId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpiringTokensTest {
    private static final TokenId KEY = new TokenId("k1");

    private final Keyspace keyspace = new Keyspace();
    private final List<Caller> watching = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final ExpiringTokens tokens = new ExpiringTokens(keyspace::view, watching::stream, () -> now);

    @BeforeEach
    void the_store_has_a_signing_key() {
        apply(new Administration.AddSigningKey(KEY, "public", "sealed", Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "true, P90D, P15D, 0",
        "true, P90D, P13D, 1",
        "true, PT1H, PT20M, 0",
        "true, PT1H, PT10M, 1",
        "false, PT5M, PT1S, 0",
        "false, P1D, PT1S, 0",
        "false, P30D, P10D, 0",
        "false, P30D, P7D, 1"
    })
    void a_token_is_named_near_its_end_unless_its_client_renews_it(
            boolean isOwn, Duration life, Duration left, int named) {
        var caller = caller("shop", life, left);

        tokens.usedBy(isOwn ? caller.signedBy(KEY) : caller);

        assertThat(tokens.inUse()).hasSize(named);
    }

    @Test
    void a_token_that_does_not_tell_its_age_is_not_named() {
        tokens.usedBy(caller("shop", Duration.between(Instant.EPOCH, now), Duration.ZERO));
        tokens.usedBy(Caller.ANONYMOUS);

        assertThat(tokens.inUse()).isEmpty();
    }

    @Test
    void only_an_open_watch_counts_without_requests() {
        tokens.usedBy(own("shop", 1));
        watching.add(own("mail", 1));

        now = now.plus(ExpiringTokens.CONNECTED);

        assertThat(tokens.inUse()).map(ExpiringToken::application).containsExactly("mail");
    }

    @Test
    void a_revoked_token_is_forgotten_at_once() {
        tokens.usedBy(own("shop", 1));

        apply(new Administration.RevokeTokens(TokenSelector.ofId("issuer", "shop"), 0));

        assertThat(tokens.inUse()).isEmpty();
    }

    @Test
    void the_most_urgent_of_too_many_tokens_are_named() {
        IntStream.range(0, 300).forEach(i -> tokens.usedBy(own("shop" + (300 - i), 300 - i)));

        assertThat(tokens.inUse())
                .map(ExpiringToken::application)
                .startsWith("shop1")
                .endsWith("shop" + ExpiringTokens.TOKENS_MAX);
    }

    private Caller own(String name, int hoursLeft) {
        return caller(name, Duration.ofDays(90), Duration.ofHours(hoursLeft)).signedBy(KEY);
    }

    private Caller caller(String name, Duration life, Duration left) {
        var end = now.plus(left);
        var token = new Token(name, end.minus(life).toEpochMilli());
        return new Caller(new Author("issuer", name), Optional.of(token), Set.of(), Optional.of(end));
    }

    private void apply(Administration operation) {
        var origin = new Origin(
                new Author("", "root"), new RequestId(UUID.randomUUID().toString()), 1, 1);
        keyspace.apply(1, new Command.Write(origin, Command.Write.NO_DEADLINE, operation));
    }
}
