package io.concord.spring.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ConcordTest
class ConcordSessionRepositoryTest extends SessionContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EmbeddedConcord store;

    ConcordSessionRepositoryTest(EmbeddedConcord store) {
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

    @Test
    void a_session_expires_when_the_store_advances_past_its_interval(Concord concord) {
        var repository = new ConcordSessionRepository(concord, event -> {});
        var session = repository.createSession();
        session.setMaxInactiveInterval(Duration.ofMinutes(30));
        repository.save(session);

        store.advance(Duration.ofMinutes(20));
        assertThat(repository.findById(session.getId())).isNotNull();

        store.advance(Duration.ofMinutes(10));
        assertThat(repository.findById(session.getId())).isNull();
    }

    @Test
    @Tag("wide")
    void an_instance_that_starts_without_the_cluster_has_sessions_and_events_once_the_cluster_answers() {
        var events = new CopyOnWriteArrayList<>();
        var client = store.client().timeout(Duration.ofSeconds(2));
        try (var concord = client.connect()) {
            var repository = new ConcordSessionRepository(concord, events::add);
            var fault = store.makeUnavailable();
            repository.afterSingletonsInstantiated();
            var session = repository.createSession();
            assertThatExceptionOfType(ConcordException.class).isThrownBy(() -> repository.save(session));
            fault.close();

            repository.save(session);

            assertThat(repository.findById(session.getId())).isNotNull();
            await().atMost(TIMEOUT).until(() -> {
                repository.save(repository.createSession());
                return !events.isEmpty();
            });
            repository.destroy();
        }
    }
}
