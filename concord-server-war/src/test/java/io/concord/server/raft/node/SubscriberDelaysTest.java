package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Author;
import io.concord.core.state.Subscriber;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SubscriberDelaysTest {
    private final SubscriberDelays delays = new SubscriberDelays(0);

    @Test
    void only_the_delays_apart_from_an_outage_count() {
        delays.add(subscriber(1), seconds(1));
        delays.add(subscriber(2), seconds(9));
        assertThat(delays.takeCertain(seconds(10))).containsExactly(1L);

        delays.outage(seconds(10), seconds(20));
        delays.add(subscriber(3), seconds(21));
        delays.add(subscriber(4), seconds(30));

        assertThat(delays.since(0)).extracting(Subscriber::id).containsExactly(1L, 4L);
        assertThat(delays.takeCertain(seconds(40))).containsExactly(4L);
    }

    private static Subscriber subscriber(long id) {
        return new Subscriber(id, new Author("", "shop"), "shop-" + id, List.of(), 0, true, true);
    }

    private static long seconds(int count) {
        return TimeUnit.SECONDS.toNanos(count);
    }
}
