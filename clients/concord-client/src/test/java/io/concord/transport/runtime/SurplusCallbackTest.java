package io.concord.transport.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SurplusCallbackTest {
    @Test
    void a_reader_goes_on_while_all_callback_threads_are_blocked() {
        var answered = new CompletableFuture<Boolean>();
        try (var threads = new ClientThreads()) {
            threads.readers()
                    .newThread(() -> {
                        for (int callback = 0; callback < 300; callback++) {
                            threads.callbacks().execute(answered::join);
                        }
                        answered.complete(true);
                    })
                    .start();

            assertThat(answered).succeedsWithin(Duration.ofSeconds(30));
        } finally {
            answered.complete(false);
        }
    }
}
