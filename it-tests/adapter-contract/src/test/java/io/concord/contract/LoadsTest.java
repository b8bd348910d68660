package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.cache.CacheLoader.InvalidCacheLoadException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for loads that hold in each adapter, with local and with shared values. */
@ParameterizedClass
@MethodSource("io.concord.contract.Pair#all")
class LoadsTest {
    private final Pair pair;
    private final Instance here;
    private final Instance there;
    private final long key;

    LoadsTest(Pair pair) {
        this.pair = pair;
        here = pair.here;
        there = pair.there;
        key = pair.newKey();
    }

    @Test
    void a_clear_removes_the_loads_and_puts_of_both_instances() {
        long put = pair.newKey();
        pair.cacheOldRow(key);
        there.put(put, "old");

        here.clear();

        assertThat(pair.readBoth(key)).containsOnly("new");
        assertThat(pair.readBoth(put)).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_slow_load_never_undoes_a_clear(boolean byReader) {
        pair.changeDuringNextLoad((byReader ? here : there)::clear);

        here.read(key);

        assertThat(pair.readBoth(key)).containsOnly("new");
    }

    @Test
    void a_slow_load_never_undoes_a_put_of_another_instance() {
        pair.changeDuringNextLoad(() -> there.put(key, "new"));

        here.read(key);

        assertThat(pair.readBoth(key)).containsOnly("new");
    }

    @Test
    void a_slow_load_is_cached_although_another_key_is_evicted() {
        pair.changeDuringNextLoad(() -> there.evict(pair.newKey()));

        here.read(key);

        assertThat(here.read(key)).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_read_after_an_eviction_neither_waits_for_an_earlier_load_nor_gets_its_value(boolean byReader) {
        pair.changeDuringNextLoad(() -> {
            (byReader ? here : there).evict(key);
            assertThat(here.read(key)).isEqualTo("new");
        });

        here.read(key);

        assertThat(pair.readBoth(key)).containsOnly("new");
    }

    @Test
    void a_loader_runs_on_the_thread_of_its_caller() {
        var thread = new AtomicReference<Thread>();
        pair.row = "old";
        pair.duringNextLoad(loading -> thread.set(Thread.currentThread()));

        here.read(key);

        assertThat(thread).hasValue(Thread.currentThread());
    }

    @Test
    void a_failed_load_reaches_its_caller_and_the_next_load_is_cached() {
        var failure = new IllegalStateException("the database is down");
        pair.duringNextLoad(loading -> {
            throw failure;
        });

        assertThatThrownBy(() -> here.read(key)).matches(thrown -> thrown == failure || thrown.getCause() == failure);

        pair.cacheOldRow(key);
        assertThat(pair.readBoth(key)).containsOnly("old");
    }

    @Test
    void only_spring_and_quarkus_cache_null_and_an_eviction_removes_it() {
        boolean cachesNull = EnumSet.of(Binding.SPRING, Binding.SPRING_WITH_LOADER, Binding.QUARKUS)
                .contains(pair.binding);
        pair.row = null;
        if (pair.binding == Binding.GUAVA) {
            assertThatThrownBy(() -> here.read(key)).isInstanceOf(InvalidCacheLoadException.class);
        } else {
            assertThat(here.read(key)).isNull();
        }

        pair.row = "old";
        assertThat(here.read(key)).isEqualTo(cachesNull ? null : "old");

        pair.row = "new";
        there.evict(key);
        assertThat(here.read(key)).isEqualTo("new");
    }

    @Test
    void a_loader_that_changes_its_key_leaves_no_value_that_an_eviction_misses() {
        long other = pair.newKey();
        pair.row = "old";
        pair.duringNextLoad(loading -> ((List<?>) loading).remove(0));
        here.read(new ArrayList<>(List.of(key, other)));
        pair.row = "new";

        there.evict(new ArrayList<>(List.of(key, other)));

        assertThat(pair.readBoth(new ArrayList<>(List.of(key, other)))).containsOnly("new");
        assertThat(pair.readBoth(new ArrayList<>(List.of(other)))).containsOnly("new");
    }

    @Test
    void a_loader_that_reads_its_own_key_does_not_wait_for_itself() {
        pair.row = "old";
        pair.duringNextLoad(loading -> assertThat(here.read(key)).isEqualTo("old"));

        assertThat(here.read(key)).isEqualTo("old");
    }

    @Test
    void an_interrupted_thread_stays_interrupted_and_evicts_unless_it_uses_jcache_by_value() {
        pair.cacheOldRow(key);

        Thread.currentThread().interrupt();
        var failure = catchThrowable(() -> here.evict(key));

        assertThat(Thread.interrupted()).isTrue();
        if (pair.binding == Binding.JCACHE_BY_VALUE) {
            assertThat(failure).hasMessageContaining("interrupted");
        } else {
            assertThat(failure).isNull();
            assertThat(pair.readBoth(key)).containsOnly("new");
        }
    }

    @Test
    void a_value_expires_after_its_time_to_live_and_a_put_restarts_that_time() {
        long put = pair.newKey();
        Duration step = Pair.TIME_TO_LIVE.dividedBy(2).plusSeconds(1);
        pair.cacheOldRow(key, put);

        pair.store.advance(step);
        assertThat(pair.readBoth(key)).containsOnly("old");
        here.put(put, "put");
        pair.store.advance(step);

        assertThat(pair.readBoth(key)).containsOnly("new");
        assertThat(here.read(put)).isEqualTo("put");
    }
}
