package io.concord.server.http.callers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.config.AccessSettings;
import io.concord.server.config.ConfigReader;
import io.concord.server.config.JwtOptions;
import io.concord.server.token.CallerCache;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The optional settings of MicroProfile JWT, from their text to the verdict. {@code JwtSettingsIT} has real servers. */
class JwtOptionsTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000);

    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', delimiter = '|', textBlock = """
            mp.jwt.verify.token.age=60 | 'iat':910,'exp':2000 | at most 60 s ago (mp.jwt.verify.token.age)
            mp.jwt.verify.token.age=60 | 'exp':2000 | it must have 'iat'
            mp.jwt.verify.token.age=60 concord.auth.token-age-seconds-max=600 | 'iat':910,'exp':2000 | 60 s ago (mp.jwt
            mp.jwt.verify.token.age=600 concord.auth.token-age-seconds-max=60 | 'iat':910,'exp':2000 | 60 s ago (concord
            mp.jwt.verify.clock.skew=5 | 'exp':995 | tolerance of 5 s (mp.jwt.verify.clock.skew)
            mp.jwt.verify.clock.skew=0 | 'nbf':1001,'exp':2000 | tolerance of 0 s (mp.jwt.verify.clock.skew)
            mp.jwt.verify.clock.skew=120 | 'exp':970 | tolerance of 30 s (concord.auth.clock-skew-seconds)
            """)
    void a_refusal_names_the_setting(String settings, String times, String why) {
        var access = access(settings);

        assertThatThrownBy(() -> verify(access, times)).hasMessageContaining(why);
    }

    @Test
    void age_and_skew_end_the_cached_token_and_its_connections() {
        var access = access("mp.jwt.verify.token.age=60 mp.jwt.verify.clock.skew=5");

        var known = verify(access, "'iat':990,'exp':2000");

        assertThat(known.caller().expiresAt()).contains(Instant.ofEpochSecond(1_050));
        assertThat(known.until()).isEqualTo(Instant.ofEpochSecond(1_055));
        assertThat(access.clockSkew()).as("for Concord's own tokens").isEqualTo(Duration.ofSeconds(30));
        assertThat(access.rules().options().warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mp.jwt.token.header=Cookie",
                "mp.jwt.token.cookie=jwt",
                "mp.jwt.decrypt.key.location=key.pem",
                "mp.jwt.decrypt.key.algorithm=RSA-OAEP",
                "mp.jwt.verify.publickey=key",
                "mp.jwt.verify.publickey.algorithm=HS256",
                "mp.jwt.verify.token.age=5m",
                "mp.jwt.verify.clock.skew=31",
                "mp.jwt.verify.clock.skew=-1",
                "mp.jwt.verify.clock.skew=5s"
            })
    void an_unsupported_setting_starts_with_a_warning(String setting) {
        assertThat(access(setting).rules().options().warnings())
                .singleElement()
                .asString()
                .contains(setting.substring(0, setting.indexOf('=')));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mp.jwt.token.header=Authorization",
                "mp.jwt.verify.publickey.algorithm=ES256",
                "mp.jwt.verify.token.age=0",
                "mp.jwt.verify.clock.skew=30",
                "mp.jwt.decrypt.key.location=",
                "mp.jwt.decrypt.key.location=key.pem concord.auth.enabled=false"
            })
    void a_setting_that_asks_for_nothing_more_changes_nothing(String settings) {
        assertThat(access(settings).rules().options()).isEqualTo(JwtOptions.NONE);
    }

    private static AccessSettings access(String more) {
        var settings = new HashMap<>(Map.of(
                "concord.node.id", "n1",
                "concord.cluster.members", "n1=127.0.0.1:7800",
                "mp.jwt.verify.issuer", "i",
                "mp.jwt.verify.audiences", "a",
                "mp.jwt.verify.publickey.location", "keys.json"));
        for (var setting : more.split(" ", -1)) {
            var parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        return ConfigReader.readEmbedded(settings).access();
    }

    private static CallerCache.Known verify(AccessSettings access, String times) {
        var token = Stream.of("{'alg':'RS256'}", "{'iss':'i','aud':'a','sub':'alice'," + times + "}", "signature")
                .map(part -> part.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .map(Base64.getUrlEncoder().withoutPadding()::encodeToString)
                .collect(Collectors.joining("."));
        return new ProviderCaller(token, ProviderCaller.checkForm(access, token, NOW)).known(access, () -> false);
    }
}
