package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs the examples of {@code docs/caches/caffeine.md}. */
class GuideTest {
    static final ConcordCaffeine CACHES = ConcordCaffeine.create();
    static final Cache<String, User> BY_LOGIN = CACHES.newBuilder("logins").build();

    @AutoClose
    private static final Instances INSTANCES = new Instances();

    private final ConcordCaffeine caches = INSTANCES.first;
    private final Database database = new Database();

    record User(long id) {}

    private static final class Database {
        final List<Set<? extends Long>> queries = new ArrayList<>();

        User find(long id) {
            return new User(id);
        }

        Map<Long, User> findAll(Set<? extends Long> ids) {
            queries.add(ids);
            return ids.stream().collect(Collectors.toMap(id -> id, this::find));
        }

        List<Long> activeIds() {
            return List.of(2L, 3L, 4L);
        }
    }

    @Test
    void a_static_field_needs_no_cluster() {
        assertThat(BY_LOGIN.estimatedSize()).isZero();
    }

    @Test
    void the_first_load_is_cached() {
        LoadingCache<Long, User> users = caches.newBuilder("users")
                .maximumSize(10_000)
                .refreshAfterWrite(Duration.ofMinutes(1))
                .build(database::find);

        assertThat(users.get(1L)).isSameAs(users.getIfPresent(1L));
    }

    // Justification: a warm-up needs no result.
    @SuppressWarnings("CheckReturnValue")
    @Test
    void a_list_and_a_warm_up_load_only_their_missing_keys() {
        var loader = CacheLoader.<Long, User>bulk(database::findAll);
        LoadingCache<Long, User> users = caches.newBuilder("members").build(loader);

        Map<Long, User> team = users.getAll(List.of(1L, 2L, 3L));
        users.invalidateAll(List.of(1L, 2L));
        users.getAll(database.activeIds());

        assertThat(database.queries).containsExactly(team.keySet(), Set.of(2L, 4L));
    }
}
