package io.concord.client;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.concord.jcache.ConcordCachingProvider;
import java.net.URI;
import javax.cache.CacheException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The address of a store in this JVM needs a jar that the client does not bring. */
class WithoutEmbeddedServerTest {
    private static final String DEPENDENCY = "io.concord:concord-embedded";

    @ParameterizedTest
    @ValueSource(strings = {"concord:mem:x", "concord:file:x"})
    void the_client_names_the_missing_dependency(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Concord.builder().endpoints(address).connect())
                .withMessageContainingAll(address, DEPENDENCY);

        System.setProperty("concord.client.endpoints", address);
        try {
            assertThatIllegalArgumentException()
                    .isThrownBy(Concord::connect)
                    .withMessageContainingAll(address, DEPENDENCY);
        } finally {
            System.clearProperty("concord.client.endpoints");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"concord:mem:x", "concord:file:x"})
    void the_jcache_provider_names_the_missing_dependency(String address) {
        try (var provider = new ConcordCachingProvider()) {
            assertThatExceptionOfType(CacheException.class)
                    .isThrownBy(() -> provider.getCacheManager(URI.create(address), null))
                    .withMessageContainingAll(address, DEPENDENCY);
        }
    }
}
