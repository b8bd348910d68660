package io.concord.server.http.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** Tests the limits of direct sends. {@link ConnectionTest} tests the pings. */
class DirectSendsTest {
    private static final byte[] SHORT = new byte[100];

    private long nanos;
    private final DirectSends.Shared shared = new DirectSends.Shared(new Semaphore(1), new SecureRandom(), () -> nanos);

    @Test
    void a_long_message_is_not_sent_directly_and_leaves_no_room_for_a_short_one() throws IOException {
        var direct = sends(Duration.ZERO, false);

        assertThat(direct.trySend(new byte[DirectSends.MESSAGE_BYTES_MAX + 1])).isFalse();
        assertThat(direct.trySend(SHORT)).isTrue();
        direct.count(new byte[DirectSends.UNREAD_BYTES_MAX]);

        assertThat(direct.trySend(SHORT)).isFalse();
    }

    @Test
    void a_send_that_is_slow_or_fails_at_once_returns_its_permit() throws IOException {
        assertThat(sends(Duration.ofMinutes(1), false).trySend(SHORT)).isTrue();
        assertThatIOException().isThrownBy(() -> sends(Duration.ZERO, true).trySend(SHORT));

        assertThat(sends(Duration.ZERO, false).trySend(SHORT)).isTrue();
    }

    @Test
    void a_send_that_fails_after_it_was_held_keeps_its_permit() throws IOException {
        assertThatIOException()
                .isThrownBy(() -> sends(Duration.ofSeconds(5), true).trySend(SHORT));

        assertThat(sends(Duration.ZERO, false).trySend(SHORT)).isFalse();
    }

    /** Returns the sends of a new connection, each of which takes this time. */
    private DirectSends sends(Duration time, boolean fails) {
        var remote = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RemoteEndpoint.Basic.class},
                (proxy, method, arguments) -> {
                    nanos += time.toNanos();
                    if (fails) {
                        throw new IOException("Connection reset");
                    }
                    return null;
                });
        return new DirectSends((RemoteEndpoint.Basic) remote, shared);
    }
}
