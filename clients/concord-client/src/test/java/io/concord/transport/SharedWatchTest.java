package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Key;
import io.concord.jcache.api.RefusedException;
import io.concord.transport.runtime.FakeTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedWatchTest {
    private static final WatchedEvent DELETED =
            new WatchedEvent(WatchedEvent.Type.DELETED, new Key("alice"), Optional.empty(), Optional.empty(), false);

    private final FakeTime time = new FakeTime();
    private final List<WatchObserver> streams = new ArrayList<>();
    private final List<WatchObserver> closed = new ArrayList<>();
    private final SharedWatch watch = new SharedWatch(
            stream -> {
                streams.add(stream);
                return () -> closed.add(stream);
            },
            time);
    private final RecordedObserver near = new RecordedObserver();
    private final RecordedObserver listeners = new RecordedObserver();

    @Test
    void observers_share_one_subscription_and_all_get_every_event() {
        watch.join(near);
        watch.join(listeners);
        watch.begin();
        watch.begin();

        var stream = streams.get(0);
        stream.begun(4);
        stream.commitBegins(5);
        stream.event(DELETED);
        stream.commitEnds(5);
        stream.progress(6);
        stream.gap(9);

        assertThat(streams).hasSize(1);
        assertThat(near.received())
                .containsExactly("begun 4", "commit 5", "DELETED alice", "end 5", "progress 6", "gap 9")
                .isEqualTo(listeners.received());
    }

    @Test
    void a_running_watch_restarts_for_a_new_observer() {
        watch.join(near);
        watch.begin();
        streams.get(0).begun(4);

        watch.join(listeners);
        assertThat(closed).containsExactly(streams.get(0));
        streams.get(0).commitEnds(5);
        streams.get(1).begun(7);

        assertThat(near.received()).containsExactly("begun 4", "end 5", "begun 7");
        assertThat(listeners.received()).containsExactly("begun 7");
    }

    @Test
    void the_watch_ends_with_its_last_observer() {
        watch.join(near);
        watch.join(listeners);
        watch.begin();

        watch.leave(listeners);
        streams.get(0).begun(4);
        assertThat(closed).isEmpty();
        watch.leave(near);
        watch.begin();

        assertThat(closed).hasSize(1);
        assertThat(streams).hasSize(1);
        assertThat(near.received()).containsExactly("begun 4");
        assertThat(listeners.received()).isEmpty();
    }

    @Test
    void entries_before_a_change_are_wanted_while_one_observer_wants_them() {
        near.wantsPrevious(false);
        watch.join(near);
        watch.begin();
        assertThat(streams.get(0).wantsPrevious()).isFalse();

        watch.join(listeners);
        assertThat(streams.get(1).wantsPrevious()).isTrue();
        watch.leave(listeners);

        assertThat(streams.get(1).wantsPrevious()).isFalse();
    }

    @Test
    void a_refused_watch_is_requested_again_after_a_pause() {
        watch.join(near);
        watch.begin();

        refuse();
        assertThat(near.received()).containsExactly("failed no");
        time.pass(Duration.ofMillis(499));
        assertThat(streams).hasSize(1);
        time.pass(Duration.ofMillis(501));

        assertThat(streams).hasSize(2);
    }

    @Test
    void a_refused_watch_can_be_requested_again_at_once() {
        watch.join(near);
        watch.begin();
        refuse();

        watch.begin();
        time.pass(Duration.ofMinutes(2));

        assertThat(streams).hasSize(2);
    }

    @Test
    void a_watch_that_is_always_refused_is_requested_once_a_minute() {
        watch.join(near);
        watch.begin();
        var refusals = 0;
        for (int second = 0; second < 600; second++) {
            if (streams.size() > refusals) {
                refuse();
                refusals++;
            }
            time.pass(Duration.ofSeconds(1));
        }

        assertThat(streams).hasSizeBetween(12, 30);
    }

    @Test
    void a_closed_watch_is_not_requested_again() {
        watch.join(near);
        watch.begin();
        refuse();

        watch.close();
        time.pass(Duration.ofMinutes(2));
        watch.begin();

        assertThat(streams).hasSize(1);
    }

    /** Otherwise the observer would believe that there is no watch. */
    @Test
    void the_watch_restarts_if_an_observer_joined_while_it_was_refused() {
        watch.join(near);
        watch.begin();
        watch.join(listeners);
        streams.get(1).begun(7);

        streams.get(0).failed(new RefusedException("forbidden", "no"));
        streams.get(2).begun(8);

        assertThat(near.received()).containsExactly("begun 7", "failed no", "begun 8");
    }

    private void refuse() {
        streams.get(streams.size() - 1).failed(new RefusedException("forbidden", "no"));
    }
}
