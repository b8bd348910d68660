package io.concord.spring.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.boot.ConcordConnectionAutoConfiguration;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.web.http.SessionRepositoryFilter;

@ConcordTest
class AutoConfigurationTest {
    private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(
            ConcordConnectionAutoConfiguration.class,
            ConcordSessionAutoConfiguration.class,
            SessionAutoConfiguration.class);

    private final WebApplicationContextRunner application;

    AutoConfigurationTest(EmbeddedConcord store) {
        store.makeUnavailable();
        application = new WebApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .withPropertyValues("concord.client.endpoints=" + store.address());
    }

    @Test
    void a_web_application_starts_while_the_cluster_does_not_answer_and_has_the_timeout_of_its_server() {
        application
                .withPropertyValues("spring.session.timeout=7m")
                .run(context -> assertThat(context)
                        .hasSingleBean(SessionRepositoryFilter.class)
                        .getBean(ConcordSessionRepository.class)
                        .satisfies(repository -> assertThat(
                                        repository.createSession().getMaxInactiveInterval())
                                .isEqualTo(Duration.ofMinutes(7))));
    }

    @Test
    void a_customizer_overrides_the_properties() {
        application
                .withUserConfiguration(Customized.class)
                .run(context -> assertThat(context.getBean(ConcordSessionRepository.class)
                                .createSession()
                                .getMaxInactiveInterval())
                        .isEqualTo(Duration.ofMinutes(1)));
    }

    @Configuration(proxyBeanMethods = false)
    static class Customized {
        @Bean
        SessionRepositoryCustomizer<ConcordSessionRepository> brief() {
            return repository -> repository.setDefaultMaxInactiveInterval(Duration.ofMinutes(1));
        }
    }

    @Test
    void an_application_can_have_another_repository() {
        application
                .withBean(MapSessionRepository.class, () -> new MapSessionRepository(new HashMap<>()))
                .run(context -> assertThat(context).doesNotHaveBean(ConcordSessionRepository.class));
    }

    @Test
    void an_application_without_a_web_server_has_no_sessions() {
        new ApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .run(context -> assertThat(context).doesNotHaveBean(SessionRepository.class));
    }
}
