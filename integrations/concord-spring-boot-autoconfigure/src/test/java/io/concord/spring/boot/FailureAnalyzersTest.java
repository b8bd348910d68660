package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.concord.client.Concord;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UnavailableException;
import io.concord.spring.ConcordCacheManager;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.support.SpringFactoriesLoader;

@Tag("boot-3")
class FailureAnalyzersTest {
    private static final String PACKAGE = "io.concord.spring.boot.";

    @Test
    void an_unavailable_cluster_at_startup_is_explained_with_its_endpoints_and_a_remedy() {
        Applications.withCaching()
                .withUserConfiguration(AsksAtStart.class)
                .withPropertyValues(
                        "concord.client.endpoints=concord+http://127.0.0.1:1/", "concord.client.timeout-millis=200")
                .run(context -> {
                    var analysis = analysis(context.getStartupFailure());

                    assertThat(analysis.getCause()).isInstanceOf(UnavailableException.class);
                    assertThat(analysis.getDescription())
                            .contains("The Concord cluster is unavailable")
                            .contains("127.0.0.1:1");
                    assertThat(analysis.getAction()).contains("concord.client.endpoints");
                });
    }

    @Test
    void all_invalid_settings_are_reported_together() {
        Applications.withCaching()
                .withPropertyValues("concord.client.timeout-millis=0", "concord.client.near-cache=perhaps")
                .run(context -> assertThat(analysis(context.getStartupFailure()).getDescription())
                        .contains("concord.client.timeout-millis")
                        .contains("concord.client.near-cache"));
    }

    @Test
    void a_refused_token_is_explained_with_the_ways_to_configure_another() {
        var analysis = analysis(new IllegalStateException(new RefusedException("unauthorized", "the token is over")));

        assertThat(analysis.getDescription()).contains("(401)").contains("the token is over");
        assertThat(analysis.getAction()).contains("concord.client.token-file");
    }

    @Test
    void a_refusal_of_the_identity_provider_is_not_blamed_on_the_cluster() {
        var analysis = analysis(new RefusedException("unauthorized", "check concord.client.oauth.client-id"));

        assertThat(analysis.getDescription()).startsWith("The identity provider");
    }

    @Test
    void a_missing_permission_is_explained() {
        var analysis = analysis(new RefusedException("forbidden", "alice may not write books"));

        assertThat(analysis.getDescription()).contains("(403)").contains("alice may not write books");
    }

    @Test
    void failures_of_the_plain_client_are_explained_like_those_of_caches() {
        var settings = Concord.builder().endpoints("127.0.0.1:9080");
        var refused = new io.concord.client.RefusedException("forbidden", "alice may not read sessions");

        assertThat(analysis(catchThrowable(settings::connect)).getDescription()).contains("endpoints");
        assertThat(analysis(new io.concord.client.UnavailableException("no node answers", null))
                        .getDescription())
                .contains("The Concord cluster is unavailable", "no node answers");
        assertThat(analysis(refused).getDescription()).contains("(403)", "alice may not read sessions");
    }

    @Test
    void other_refusals_are_left_to_other_analyzers() {
        var analyses = analyzers().map(analyzer -> analyzer.analyze(new RefusedException("storage-full", "no room")));

        assertThat(analyses).isNotEmpty().containsOnlyNulls();
    }

    @ParameterizedTest
    @CsvSource({
        "2.7.18, true",
        "3.0.0, true",
        "3.4.13, true",
        "3.5.0, false",
        "3.10.1, false",
        "4.0.0-M1, false",
        ", false"
    })
    void only_a_spring_boot_before_3_5_is_called_old(@Nullable String version, boolean isOld) {
        assertThat(OldBoot.sentence(version).isPresent()).isEqualTo(isOld);
    }

    private static FailureAnalysis analysis(@Nullable Throwable failure) {
        var cause = Objects.requireNonNull(failure);
        return analyzers()
                .map(analyzer -> analyzer.analyze(cause))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    /** Returns Concord's failure analyzers, as Spring Boot finds them. */
    private static Stream<FailureAnalyzer> analyzers() {
        return SpringFactoriesLoader.forDefaultResourceLocation()
                .load(
                        FailureAnalyzer.class,
                        (type, name, failure) -> assertThat(name).doesNotStartWith(PACKAGE))
                .stream()
                .filter(analyzer -> analyzer.getClass().getName().startsWith(PACKAGE));
    }

    @Configuration(proxyBeanMethods = false)
    static class AsksAtStart {
        @Bean
        String title(ConcordCacheManager manager) {
            var books = Objects.requireNonNull(manager.getCache("books"));
            return String.valueOf(books.get("alice"));
        }
    }
}
