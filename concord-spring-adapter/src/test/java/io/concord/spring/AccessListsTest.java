package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Properties;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.security.acls.domain.AclImpl;
import org.springframework.security.acls.domain.ConsoleAuditLogger;
import org.springframework.security.acls.domain.ObjectIdentityImpl;
import org.springframework.security.acls.model.Acl;
import org.springframework.security.acls.model.ObjectIdentity;

/** Local values and the ACLs of Spring Security. {@code SpringVersionsIT} runs its services on each version of Spring Boot. */
@Tag("boot-4")
class AccessListsTest {
    private static final ObjectIdentity FOLDER = new ObjectIdentityImpl("Folder", 7L);

    private final LocalInstances instances = new LocalInstances();
    private final CachingProvider provider = Caching.getCachingProvider();

    static class Folders {
        @Cacheable("acls")
        public Acl find(long id) {
            return acl();
        }
    }

    @AfterEach
    void close() {
        provider.close(URI.create(instances.store.address()), null);
        instances.close();
    }

    @ParameterizedTest
    @CsvSource({"acls,false", "acls,true", "loaded,false", "loaded,true"})
    void a_direct_put_keeps_no_acl_under_either_key(String name, boolean isJCache) {
        var instance = instances.start();
        var cache = isJCache ? jcache(name) : instance.cache(name);

        for (var key : List.of(FOLDER, 7L)) {
            cache.put(key, acl());
            assertThat(cache.get(key)).isNull();
            cache.put(key, acl());
            assertThat(cache.get(key)).isNull();
            instance.transactions().executeWithoutResult(status -> cache.put(key, acl()));
            assertThat(cache.get(key)).isNull();
        }
    }

    @Test
    void the_log_names_only_the_two_lines_that_work() {
        var cache = instances.start().cache("acls");

        try (var log = new LogLines("io.concord")) {
            for (int i = 0; i < 20; i++) {
                assertThat(cache.get(FOLDER)).isNull();
                cache.put(FOLDER, acl());
                cache.put(7L, acl());
            }

            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("WARNING") || line.contains("exact-keys"))
                    .singleElement()
                    .asString()
                    .contains("concord.cache.caches.acls.preset=shared", "concord.client.serial-filter=");
        }
    }

    @Test
    void a_cached_method_keeps_its_acl_until_another_instance_puts_one() {
        var instance = instances.start(builder -> builder, Folders.class);
        instance.cache("acls");
        var folders = instance.beans().getBean(Folders.class);
        var first = folders.find(7);
        assertThat(folders.find(7)).isSameAs(first);

        instances.start().cache("acls").put(7L, acl());

        assertThat(folders.find(7)).isNotSameAs(first);
    }

    private Cache jcache(String name) {
        var properties = new Properties();
        properties.setProperty("concord.client.preset", "local");
        properties.setProperty("concord.client.caches.loaded.put-after-miss", "load");
        var manager = provider.getCacheManager(URI.create(instances.store.address()), null, properties);
        return new JCacheCache(manager.createCache(name, new MutableConfiguration<>().setStoreByValue(false)));
    }

    private static Acl acl() {
        return new AclImpl(FOLDER, 7L, (acl, change) -> {}, new ConsoleAuditLogger());
    }
}
