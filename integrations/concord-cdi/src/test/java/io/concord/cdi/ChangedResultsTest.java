package io.concord.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.Dependent;
import java.io.Serializable;
import java.util.Map;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import org.junit.jupiter.api.Test;

class ChangedResultsTest {
    record Title(String text) implements Serializable {
        Title {
            text = text.replace("'", "''");
        }
    }

    @Dependent
    @CacheDefaults(cacheName = "titles")
    static class Titles {
        @CacheResult
        Title load(@CacheKey int id, Title result) {
            return result;
        }

        @CachePut
        void save(int id, @CacheValue Title title) {}
    }

    @Test
    void neither_a_load_nor_a_put_stores_a_value_that_would_change() {
        var changing = new Title("Alice's");
        var plain = new Title("Alice");
        try (var application = Applications.start(Map.of(), Titles.class)) {
            var titles = application.select(Titles.class).get();

            titles.load(1, changing);
            assertThat(titles.load(1, plain)).isSameAs(plain);
            assertThat(titles.load(1, changing)).isEqualTo(plain);

            titles.save(1, changing);
            assertThat(titles.load(1, changing)).isSameAs(changing);
        }
    }
}
