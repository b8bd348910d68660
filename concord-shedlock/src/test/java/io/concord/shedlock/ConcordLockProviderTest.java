package io.concord.shedlock;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;

@ConcordTest
class ConcordLockProviderTest extends LockProviderContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EmbeddedConcord store;

    ConcordLockProviderTest(EmbeddedConcord store) {
        super(
                store.client().timeout(TIMEOUT).connect(),
                store.client().timeout(TIMEOUT).connect());
        this.store = store;
    }

    @Override
    protected Duration shortTime() {
        return Duration.ofMinutes(1);
    }

    @Override
    protected void skip(Duration time) {
        store.advance(time);
    }
}
