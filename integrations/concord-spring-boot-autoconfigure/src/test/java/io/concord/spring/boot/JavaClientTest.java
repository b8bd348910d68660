package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.client.ConcordBuilder;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;

@ConcordTest
class JavaClientTest {
    private final EmbeddedConcord store;

    JavaClientTest(EmbeddedConcord store) {
        this.store = store;
    }

    @Test
    void a_bean_connects_with_the_settings_of_the_application() {
        Applications.withoutCaching()
                .withPropertyValues(
                        "concord.client.endpoints=" + store.address(), "concord.client.timeout-millis=30000")
                .run(context -> {
                    var concord = context.getBean(Concord.class);

                    concord.entries().put("greeting", "hello");

                    assertThat(concord.entries().get("greeting")).isPresent();
                });
    }

    @Test
    void libraries_get_a_builder_with_the_settings_of_the_application() {
        Applications.withoutCaching()
                .withPropertyValues(
                        "concord.client.endpoints=" + store.address(), "concord.client.timeout-millis=30000")
                .run(context -> {
                    var builder = context.getBean(ConcordBuilder.class);
                    assertThat(context.getBean(ConcordBuilder.class)).isNotSameAs(builder);

                    try (var concord = builder.connect()) {
                        assertThat(concord.entries().get("greeting")).isEmpty();
                    }
                });
    }

    @Test
    void no_client_connects_unless_a_bean_needs_it() {
        Applications.withoutCaching()
                .run(context -> assertThat(context.getBeanFactory().containsSingleton("concord"))
                        .isFalse());
    }

    @Test
    void an_application_without_caches_needs_no_library_for_them() {
        Applications.withoutCaching()
                .withClassLoader(
                        new FilteredClassLoader(Moved.JCACHE_PROPERTIES_CUSTOMIZER.type(), ConcordCacheManager.class))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(Concord.class)
                        .doesNotHaveBean(Moved.JCACHE_PROPERTIES_CUSTOMIZER.type()));
    }
}
