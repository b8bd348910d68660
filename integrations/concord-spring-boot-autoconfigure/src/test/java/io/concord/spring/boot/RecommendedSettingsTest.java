package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

/** Runs two instances of an application with the settings that the manual recommends. */
@ConcordTest
@Tag("boot-3")
class RecommendedSettingsTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```properties\n(.*?)```");

    static class Shop {
        @Cacheable("offers")
        public String offerFor(String customer) {
            return UUID.randomUUID().toString();
        }

        @CacheEvict("offers")
        public void withdrawOffer(String customer) {}
    }

    @Test
    void all_pages_recommend_the_same_settings() throws IOException {
        assertThat(block("README.md", 0))
                .isEqualTo(block("docs/start/first-cached-method.md", 0))
                .isEqualTo(block("docs/caches/settings.md", 0));
    }

    @Test
    void each_instance_keeps_its_result_until_an_eviction_or_for_an_hour(EmbeddedConcord store) throws IOException {
        runTwoInstances(block("README.md", 0), (first, second) -> {
            var offer = first.offerFor("alice");
            assertThat(second.offerFor("alice")).isNotEqualTo(offer);
            assertThat(first.offerFor("alice")).isSameAs(offer);

            second.withdrawOffer("alice");
            var next = first.offerFor("alice");
            assertThat(next).isNotEqualTo(offer);

            store.advance(Duration.ofHours(1));
            assertThat(first.offerFor("alice")).isNotEqualTo(next);
        });
    }

    @Test
    void one_cache_can_be_shared_beside_the_preset() throws IOException {
        runTwoInstances(block("README.md", 0) + block("docs/shared/when-to-share.md", 0), (first, second) -> {
            first.offerFor("alice");
            // This call waits until the result is stored.
            var offer = first.offerFor("alice");

            assertThat(second.offerFor("alice")).isEqualTo(offer);
        });
    }

    private static void runTwoInstances(String settings, BiConsumer<Shop, Shop> test) {
        var application = Applications.withCaching()
                .withBean(Shop.class)
                .withPropertyValues(settings.lines().toArray(String[]::new))
                // A timeout would count as an outage, and turn a hit into a miss.
                .withPropertyValues("concord.client.timeout-millis=60000");
        application.run(
                first -> application.run(second -> test.accept(first.getBean(Shop.class), second.getBean(Shop.class))));
    }

    private static String block(String page, int number) throws IOException {
        return BLOCK.matcher(Files.readString(Path.of("../..", page)))
                .results()
                .toList()
                .get(number)
                .group(1);
    }
}
