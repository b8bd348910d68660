package io.concord.spring.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.session.events.SessionCreatedEvent;
import reactor.core.publisher.Mono;

/** {@link PeerTest} has the behaviour that this repository shares with the blocking one. */
@ConcordTest
class ConcordReactiveSessionRepositoryTest {
    private final ConcordReactiveSessionRepository reactive;
    private final ConcordSessionRepository blocking;
    private final ConcordSession session;

    ConcordReactiveSessionRepositoryTest(Concord concord) {
        reactive = new ConcordReactiveSessionRepository(concord, event -> {});
        blocking = new ConcordSessionRepository(concord, event -> {});
        session = requireNonNull(reactive.createSession().block());
        session.setAttribute("cart", "tea");
    }

    @Test
    void a_servlet_application_shares_the_session_once_the_save_has_a_subscriber() {
        var save = reactive.save(session);
        assertThat(blocking.findById(session.getId())).isNull();

        save.block();

        assertThat(requireNonNull(blocking.findById(session.getId())).<Object>getAttribute("cart"))
                .isEqualTo("tea");
    }

    @Test
    void both_repositories_find_a_user_although_their_indexes_have_different_names() {
        session.setAttribute(ConcordReactiveSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "alice");
        reactive.save(session).block();

        assertThat(reactive.findByPrincipalName("alice").block()).containsOnlyKeys(session.getId());
        assertThat(blocking.findByPrincipalName("alice")).containsOnlyKeys(session.getId());
    }

    @Test
    void saves_of_one_session_can_overlap() {
        var first = reactive.save(session).toFuture();
        session.changeSessionId();
        session.setAttribute("theme", "dark");

        Mono.when(reactive.save(session), reactive.save(session), Mono.fromFuture(first))
                .block();

        assertThat(requireNonNull(blocking.findById(session.getId())).getAttributeNames())
                .containsExactlyInAnyOrder("cart", "theme");
    }

    @Test
    void a_save_goes_on_if_the_browser_leaves_and_no_call_waits_for_the_cluster(EmbeddedConcord store) {
        blocking.save(session);
        var other = requireNonNull(blocking.findById(session.getId()));
        other.setAttribute("visits", 1);
        blocking.save(other);
        session.setAttribute("theme", "dark");
        var fault = store.makeUnavailable();

        reactive.save(session).subscribe().dispose();
        var found = reactive.findById(session.getId()).toFuture();
        assertThat(found).isNotDone();
        fault.close();

        await().until(() -> requireNonNull(blocking.findById(session.getId())).getAttribute("theme") != null);
        assertThat(found).succeedsWithin(Duration.ofSeconds(30)).isNotNull();
    }

    @Test
    void an_outage_is_an_error_and_the_next_save_has_the_changes(EmbeddedConcord store) {
        try (var concord = store.client().timeout(Duration.ofSeconds(1)).connect()) {
            var impatient = new ConcordReactiveSessionRepository(concord, event -> {});
            var fault = store.makeUnavailable();

            assertThat(impatient.save(session).toFuture())
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableOfType(Exception.class)
                    .withCauseInstanceOf(ConcordException.class);
            fault.close();
        }
        reactive.save(session).block();

        assertThat(requireNonNull(blocking.findById(session.getId())).getAttributeNames())
                .containsExactly("cart");
    }

    @Test
    void it_publishes_events(Concord concord) {
        var events = new CopyOnWriteArrayList<>();
        var watching = new ConcordReactiveSessionRepository(concord, events::add);
        watching.afterSingletonsInstantiated();

        await().until(() -> {
            blocking.save(blocking.createSession());
            return !events.isEmpty();
        });
        watching.destroy();

        assertThat(events.get(0)).isInstanceOf(SessionCreatedEvent.class);
    }
}
