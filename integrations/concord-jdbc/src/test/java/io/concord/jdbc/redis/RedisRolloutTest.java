package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;

/** The first instance runs the old {@link Release}, and the second instance runs the next one. */
@Tag("long")
class RedisRolloutTest extends TwoInstances {
    private Release old;
    private Release next;

    /** Public, so that the class loader of a release can define its proxy. */
    @CacheConfig(cacheNames = Tallies.CACHE)
    public static class Carts {
        @CachePut(key = "#p0")
        public Object save(String user, Object cart) {
            return cart;
        }

        @Cacheable(key = "#p0")
        public @Nullable Object find(String user, @Nullable Object loaded) {
            return loaded;
        }
    }

    @BeforeAll
    void compile(@TempDir Path ofOld, @TempDir Path ofNext) throws IOException {
        old = Release.old(ofOld);
        next = Release.next(ofNext);
    }

    @AfterAll
    void closeReleases() throws IOException {
        old.close();
        next.close();
    }

    @Override
    Instance.Setup setup(int number) {
        return new Instance.Setup(
                (number == 1 ? old : next).classes(), false, List.of(Instance.OnJpa.class, Carts.class));
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_JDK, Cart",
        "REDIS_JSON, Cart",
        "CONCORD, Cart",
        "REDIS_JDK, Line",
        "REDIS_JSON, Line",
        "CONCORD, Line",
        "REDIS_JSON, Bean",
        "CONCORD, Bean"
    })
    void both_releases_read_the_puts_of_both(Provider provider, String type) throws Exception {
        var ofOld = first(provider).bean(Carts.class);
        var ofNext = second(provider).bean(Carts.class);

        ofOld.save("alice", old.create(type, "tea"));
        ofNext.save("bob", next.create(type, "coffee"));
        first(provider).cache().put("carol", new ArrayList<>(List.of(old.create(type, "milk"))));

        for (var carts : List.of(ofNext, ofOld, ofNext)) {
            assertThat(carts.find("alice", null)).hasToString("tea");
            assertThat(carts.find("bob", null)).hasToString("coffee");
            assertThat(carts.find("carol", null)).hasToString("[milk]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void an_unreadable_put_fails_a_direct_read_and_stays(Provider provider) throws Exception {
        var ofOld = first(provider).bean(Carts.class);
        var ofNext = second(provider).bean(Carts.class);
        ofNext.save("alice", next.create("Gift", "tea"));

        var failure = catchThrowable(() -> ofOld.find("alice", null));

        assertThat(failure == null).as("the method runs uncached").isEqualTo(provider == Provider.CONCORD);
        assertThatThrownBy(() -> first(provider).cache().get("alice", () -> "nothing"))
                .isInstanceOf(RuntimeException.class);

        assertThat(ofNext.find("alice", null)).hasToString("tea");
    }

    @ParameterizedTest
    @CsvSource({"REDIS_JDK, tea", "REDIS_JSON, tea", "CONCORD, coffee"})
    void only_redis_returns_the_load_of_a_changed_class(Provider provider, String item) throws Exception {
        var ofOld = first(provider).bean(Carts.class);
        ofOld.find("alice", old.create("Cart", "tea"));
        assertThat(ofOld.find("alice", null)).hasToString("tea");

        var found = second(provider).bean(Carts.class).find("alice", next.create("Cart", "coffee"));

        assertThat(found).hasToString(item);
    }
}
