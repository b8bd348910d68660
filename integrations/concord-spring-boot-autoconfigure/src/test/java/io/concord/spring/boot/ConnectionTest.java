package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.InvalidSettingsException;
import io.concord.jcache.api.TokenSupplier;
import io.concord.spring.ConcordCacheManager;
import java.util.Map;
import java.util.Properties;
import javax.cache.CacheManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.context.annotation.Configuration;

@Tag("boot-3")
class ConnectionTest {
    private static final String ENDPOINTS = "concord.client.endpoints";

    @ParameterizedTest
    @CsvSource({
        "endpoints, concord+http://127.0.0.1:1/",
        "token, secret",
        "token-file, token.txt",
        "token-supplier, com.acme.Tokens",
        "oauth.token-uri, https://127.0.0.1/token",
        "oauth.client-id, shop",
        "oauth.client-secret, secret",
        "oauth.client-secret-file, secret.txt",
        "oauth.scope, read",
        "oauth.audience, concord",
        "oauth.truststore, ca.pem",
        "tls.truststore, ca.pem",
        "tls.truststore-type, PEM",
        "tls.truststore-password, secret",
        "tls.keystore, own.p12",
        "tls.keystore-type, PKCS12",
        "tls.keystore-password, secret",
        "timeout-millis, 700",
        "connect-timeout-millis, 300",
        "requests-in-flight-max, 3",
        "operations-max, 17",
        "operation-bytes-max, 2048",
        "batch-operations-max, 5",
        "batch-bytes-max, 4096",
        "serial-filter, com.acme.**",
        "value-format-provider, com.acme.Formats",
        "undecodable, miss",
        "near-cache, bounded",
        "near-cache-staleness-millis, 900",
        "near-cache-entries-max, 12",
        "near-cache-bytes-max, 8192",
    })
    void each_setting_reaches_the_client_under_its_own_name(String name, String value) {
        Applications.withoutCaching()
                .withPropertyValues("concord.client." + name + "=" + value)
                .run(context -> assertThat(settings(context)).containsOnly(entryOf("concord.client." + name, value)));
    }

    @Test
    void caches_report_under_the_name_of_the_application() {
        Applications.withoutCaching()
                .withPropertyValues("spring.application.name=shop")
                .run(context -> assertThat(
                                context.getBean(ClientConnection.class).ofJCache())
                        .containsEntry(ConcordCaches.APPLICATION, "shop"));
    }

    @Test
    void without_properties_the_client_gets_no_settings() {
        Applications.withoutCaching()
                .run(context -> assertThat(settings(context)).isEmpty());
    }

    @Test
    void classes_of_the_applications_packages_may_be_deserialized() {
        var application = Applications.withoutCaching().withUserConfiguration(Shop.class);

        application.run(context -> assertThat(settings(context))
                .containsOnly(entryOf("concord.client.serial-filter", ";com.acme.shop.**")));
        application
                .withPropertyValues("concord.client.serial-filter=!com.acme.shop.Secret;org.other.*")
                .run(context -> assertThat(settings(context))
                        .containsOnly(entryOf(
                                "concord.client.serial-filter", "!com.acme.shop.Secret;org.other.*;com.acme.shop.**")));
    }

    @AutoConfigurationPackage(basePackages = "com.acme.shop")
    @Configuration(proxyBeanMethods = false)
    static class Shop {}

    @Test
    void relaxed_spellings_of_a_property_set_the_same_setting() {
        Applications.withoutCaching()
                .withPropertyValues("concord.client.timeoutMillis=700")
                .run(context ->
                        assertThat(settings(context)).containsOnly(entryOf("concord.client.timeout-millis", "700")));
    }

    @Test
    void the_cache_manager_is_opened_with_the_settings() {
        Applications.withCaching()
                .withPropertyValues(ENDPOINTS + "=concord+http://127.0.0.1:1/")
                .run(context -> assertThat(context.getBean(ConcordCacheManager.class)
                                .getCacheManager()
                                .getProperties()
                                .getProperty(ENDPOINTS))
                        .isEqualTo("concord+http://127.0.0.1:1/"));
    }

    @Test
    void an_unknown_setting_stops_the_startup_and_the_error_suggests_the_nearest_one() {
        Applications.withCaching()
                .withPropertyValues("concord.client.timeout-milis=700")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSettingsException.class)
                        .hasMessageContaining("did you mean concord.client.timeout-millis?"));
    }

    @Test
    void exact_keys_are_a_text_or_a_list() {
        var name = "concord.client.exact-keys";
        String[][] spellings = {{name + "=shop.Keys$Price,blog.*"}, {name + "[0]=shop.Keys$Price", name + "[1]=blog.*"}
        };
        for (var properties : spellings) {
            Applications.withCaching()
                    .withPropertyValues(properties)
                    .run(context -> assertThat(settings(context)).containsEntry(name, "shop.Keys$Price,blog.*"));
        }
    }

    @Test
    void connection_details_override_the_properties_for_endpoints_token_and_tls() {
        Applications.withoutCaching()
                .withPropertyValues(
                        ENDPOINTS + "=concord+http://127.0.0.1:1/",
                        "concord.client.token-file=token.txt",
                        "concord.client.oauth.client-id=shop",
                        "concord.client.tls.keystore=own.p12",
                        "concord.client.timeout-millis=700")
                .withBean(ConcordConnectionDetails.class, () -> new Container("concord+http://127.0.0.1:2/"))
                .run(context -> assertThat(settings(context))
                        .containsOnlyKeys(ENDPOINTS, "concord.client.token-supplier", "concord.client.timeout-millis")
                        .containsEntry(ENDPOINTS, "concord+http://127.0.0.1:2/"));
    }

    @Test
    void the_jcache_manager_of_spring_boot_gets_the_same_settings() {
        Applications.withCaching()
                .withPropertyValues(
                        "spring.cache.type=jcache",
                        "spring.cache.cache-names=books",
                        ENDPOINTS + "=concord+http://127.0.0.1:1/")
                .run(context -> assertThat(context.getBean(CacheManager.class)
                                .getProperties()
                                .getProperty(ENDPOINTS))
                        .isEqualTo("concord+http://127.0.0.1:1/"));
    }

    @Test
    void another_jcache_provider_gets_none_of_the_settings() {
        Applications.withoutCaching()
                .withPropertyValues("spring.cache.jcache.provider=com.acme.Provider")
                .run(context -> assertThat(context).doesNotHaveBean(Moved.JCACHE_PROPERTIES_CUSTOMIZER.type()));
    }

    @Test
    void concords_provider_gets_the_settings_if_it_is_named() {
        Applications.withoutCaching()
                .withPropertyValues("spring.cache.jcache.provider=io.concord.jcache.ConcordCachingProvider")
                .run(context -> assertThat(context).hasSingleBean(Moved.JCACHE_PROPERTIES_CUSTOMIZER.type()));
    }

    @Test
    void secrets_do_not_appear_in_to_string() {
        Applications.withoutCaching()
                .withPropertyValues("concord.client.token=hidden", "concord.client.tls.truststore-password=hidden")
                .run(context -> assertThat(context.getBean(ConcordClientProperties.class)
                                + context.getBean(ConcordConnectionDetails.class)
                                        .toString()
                                + context.getBean(ClientConnection.class))
                        .doesNotContain("hidden"));
    }

    private static Properties settings(AssertableApplicationContext context) {
        return context.getBean(ClientConnection.class).settings();
    }

    private static Map.Entry<Object, Object> entryOf(String key, String value) {
        return Map.entry(key, value);
    }

    private record Container(String endpoints) implements ConcordConnectionDetails {
        @Override
        public @Nullable String getEndpoints() {
            return endpoints;
        }

        @Override
        public TokenSupplier getTokenSupplier() {
            return () -> "secret";
        }
    }
}
