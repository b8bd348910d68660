package io.concord.transport.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExpiryWatchTest {
    private final Logger log = Logger.getLogger(ExpiryWatch.class.getName());
    private final List<String> lines = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    ExpiryWatchTest() {
        log.setFilter(line -> !lines.add(line.getMessage()));
    }

    @AfterEach
    void restoreLog() {
        log.setFilter(null);
    }

    @Test
    void the_warnings_begin_in_the_last_tenth_and_come_ever_sooner() {
        var claims = "{\"iat\":0,\"exp\":" + Duration.ofDays(40).toSeconds() + "}";
        var watch = watch(
                "e30." + Base64.getUrlEncoder().encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".c2ln");
        var days = new ArrayList<Integer>();

        for (int day = 0; day < 50; day++) {
            now = Instant.EPOCH.plus(Duration.ofDays(day));
            watch.current();
            if (lines.size() > days.size()) {
                days.add(day);
            }
        }

        assertThat(days).containsExactly(36, 38, 39, 40);
        assertThat(lines.get(0)).contains("expires at 1970-02-10");
        assertThat(watch.timeLeft()).contains(Duration.ofDays(-9));
    }

    @Test
    void a_token_that_is_no_jwt_has_no_known_end() {
        var watch = watch("opaque");

        assertThat(watch.current()).isCompletedWithValue(Optional.of("opaque"));
        assertThat(watch.timeLeft()).isEmpty();
    }

    private ExpiryWatch watch(String token) {
        return new ExpiryWatch(TokenSource.constant(Optional.of(token)), () -> now);
    }
}
