package io.concord.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.Leader;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

@ConcordTest
@Tag("boot-3")
class ConcordLeaderInitiatorTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Concord concord;
    private final Instance one;
    private final Instance other;

    ConcordLeaderInitiatorTest(EmbeddedConcord store) {
        concord = store.client().timeout(TIMEOUT).connect();
        one = new Instance(store.client().timeout(TIMEOUT).connect(), "one");
        await().atMost(TIMEOUT).until(one::isLeader);
        other = new Instance(store.client().timeout(TIMEOUT).connect(), "other");
    }

    /** An application whose listener records the leader events. */
    private static final class Instance {
        private final List<Class<?>> events = new CopyOnWriteArrayList<>();
        private final GenericApplicationContext context = new GenericApplicationContext();

        Instance(Concord concord, String id) {
            context.registerBean(Concord.class, () -> concord);
            context.registerBean(
                    ConcordLeaderInitiator.class,
                    () -> new ConcordLeaderInitiator(concord, new DefaultCandidate(id, "scheduler")));
            context.addApplicationListener(event -> {
                if (event instanceof AbstractLeaderEvent) {
                    events.add(event.getClass());
                }
            });
            context.refresh();
        }

        ConcordLeaderInitiator initiator() {
            return context.getBean(ConcordLeaderInitiator.class);
        }

        boolean isLeader() {
            return initiator().getContext().isLeader();
        }
    }

    @AfterEach
    void close() {
        one.context.close();
        other.context.close();
        concord.close();
    }

    @Test
    void one_instance_leads_and_others_see_which() {
        assertThat(one.events).containsExactly(OnGrantedEvent.class);
        assertThat(other.isLeader()).isFalse();
        assertThat(other.events).isEmpty();
        assertThat(concord.elections().leader("scheduler")).map(Leader::value).contains("one");
    }

    @Test
    void another_instance_leads_after_the_leader_has_ended() {
        one.context.close();

        await().atMost(TIMEOUT).until(other::isLeader);
        assertThat(one.events).containsExactly(OnGrantedEvent.class, OnRevokedEvent.class);
        assertThat(other.events).containsExactly(OnGrantedEvent.class);
    }

    @Test
    void a_leader_that_yields_is_a_candidate_again() {
        await().atMost(TIMEOUT)
                .until(() -> concord.entries()
                                .listAsync("elections/scheduler/")
                                .join()
                                .size()
                        == 2);

        one.initiator().getContext().yield();

        await().atMost(TIMEOUT).until(other::isLeader);
        assertThat(one.isLeader()).isFalse();
        other.initiator().stop();
        await().atMost(TIMEOUT).until(one::isLeader);
        assertThat(one.events).containsExactly(OnGrantedEvent.class, OnRevokedEvent.class, OnGrantedEvent.class);
    }

    @Test
    void a_candidate_that_works_until_it_is_interrupted_is_notified_of_the_end() {
        var heard = new CopyOnWriteArrayList<String>();
        var created = new CompletableFuture<ConcordLeaderInitiator>();
        var initiator = new ConcordLeaderInitiator(concord, new AbstractCandidate("one", "reports") {
            @Override
            public void onGranted(Context context) {
                heard.add("granted");
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    heard.add("interrupted");
                }
            }

            @Override
            public void onRevoked(Context context) {
                heard.add("revoked, running: " + created.join().isRunning());
            }
        });
        created.complete(initiator);
        initiator.start();
        await().atMost(TIMEOUT).until(() -> heard.contains("granted"));

        initiator.stop();

        assertThat(heard).containsExactly("granted", "interrupted", "revoked, running: false");
    }

    @Test
    void a_leader_that_yields_keeps_the_leadership_until_its_end_is_published_also_if_the_candidate_fails() {
        var heard = new CopyOnWriteArrayList<String>();
        var initiator = new ConcordLeaderInitiator(concord, new AbstractCandidate("one", "reports") {
            @Override
            public void onGranted(Context context) {}

            @Override
            public void onRevoked(Context context) {
                throw new IllegalStateException("the candidate fails");
            }
        });
        initiator.setApplicationEventPublisher(event -> heard.add(event.getClass()
                        .getSimpleName() + " "
                + concord.elections().leader("reports").map(Leader::token).orElse(0L)));
        initiator.start();
        await().atMost(TIMEOUT).until(() -> heard.size() == 1);

        initiator.getContext().yield();

        await().atMost(TIMEOUT).until(() -> heard.size() >= 2);
        assertThat(heard.get(1)).isEqualTo(heard.get(0).replace("OnGranted", "OnRevoked"));
        initiator.stop();
    }
}
