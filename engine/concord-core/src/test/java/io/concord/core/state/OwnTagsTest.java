package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.format.FormatLevel;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tag;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Subscribe;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The eviction of a tag from one application's caches neither reaches another application nor waits for it. */
class OwnTagsTest {
    private static final Tag CATALOG = new Tag("catalog");

    private final HistoryStore store = HistoryStore.at(FormatLevel.FIFTH);

    @Test
    void a_late_subscriber_of_another_application_delays_nothing() {
        long shop = subscribe("shop.users");
        subscribe("billing.users");
        store.apply(within("billing.**"));
        long loaded = store.view().stamp();

        var eviction = store.reply(within("shop.**")).invalidation().orElseThrow();

        var subscriptions = store.view().subscriptions();
        assertThat(subscriptions.isConfirmed(eviction, id -> 0)).isFalse();
        assertThat(subscriptions.isConfirmed(eviction, id -> id == shop ? eviction.stamp() : 0))
                .isTrue();
        assertThat(since(loaded, "shop.users").slots())
                .extracting(Invalidated.Slot::fingerprint)
                .containsExactly(CATALOG.fingerprint());
        assertThat(since(loaded, "billing.users").isEmpty()).isTrue();
        assertThat(subscriptions.tags(0).isEmpty()).isTrue();
    }

    @Test
    void the_first_load_of_a_cache_that_joins_afterwards_is_dropped() {
        long loaded = store.view().stamp();

        store.apply(within("shop.**"));
        subscribe("shop.users");

        assertThat(since(loaded, "shop.users").all()).isGreaterThan(loaded);
    }

    private Invalidated since(long stamp, String cache) {
        var found = new HashMap<Namespace, Invalidated>();
        store.view().subscriptions().logged(List.of(new Namespace(cache)), stamp, found::put);
        return found.values().iterator().next();
    }

    private static DataOperation within(String pattern) {
        return new DataOperation.DeleteTagged(CATALOG, Optional.empty(), false)
                .limitedTo(List.of(new Namespace(pattern)));
    }

    private long subscribe(String cache) {
        var join = new Subscribe(Subscribe.JOIN, cache, List.of(new Namespace(cache)), true);
        return ((DataOutcome.Subscribed) store.apply(join)).subscriber();
    }
}
