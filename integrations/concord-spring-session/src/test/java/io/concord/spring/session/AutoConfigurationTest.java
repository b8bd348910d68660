package io.concord.spring.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.boot.ConcordConnectionAutoConfiguration;
import java.time.Duration;
import java.util.HashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.session.autoconfigure.DefaultCookieSerializerCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.ReactiveMapSessionRepository;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.config.ReactiveSessionRepositoryCustomizer;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.jdbc.config.annotation.web.http.EnableJdbcHttpSession;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.session.web.http.HeaderHttpSessionIdResolver;
import org.springframework.session.web.http.HttpSessionIdResolver;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.WebSessionManager;

@ConcordTest
@Tag("boot-3")
class AutoConfigurationTest {
    /** The auto-configurations of this module, and those of Boot for sessions. */
    private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(Stream.concat(
                    Stream.of(ConcordConnectionAutoConfiguration.class.getName()),
                    ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                            .filter(name -> name.matches("(?i).*session.*") && !name.contains("Endpoint"))
                            // A context runner applies no import filter.
                            .filter(name -> !has(BootNames.SESSION_3) || !name.equals(BootNames.SESSION_4)))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new));

    private final LogLines log = new LogLines();
    private final WebApplicationContextRunner application;
    private final ReactiveWebApplicationContextRunner reactive;

    AutoConfigurationTest(EmbeddedConcord store) {
        store.makeUnavailable();
        var endpoints = "concord.client.endpoints=" + store.address();
        application = new WebApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .withPropertyValues(endpoints);
        reactive = new ReactiveWebApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .withPropertyValues(endpoints);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static boolean has(String type) {
        return ClassUtils.isPresent(type, null);
    }

    @Test
    @Tag("boot-4")
    void the_customizer_of_boot_changes_the_cookie() {
        application
                .withBean(DefaultCookieSerializerCustomizer.class, () -> cookie -> cookie.setCookieName("SHOP"))
                .run(context -> assertThat(context.getBean(CookieSerializer.class))
                        .hasFieldOrPropertyWithValue("cookieName", "SHOP"));
    }

    @Test
    void the_application_can_choose_how_the_id_is_created_and_sent() {
        application
                .withBean(HttpSessionIdResolver.class, HeaderHttpSessionIdResolver::xAuthToken)
                .withBean(SessionIdGenerator.class, () -> () -> "chosen")
                .run(context -> {
                    assertThat(context).doesNotHaveBean(CookieSerializer.class);
                    assertThat(context.getBean(ConcordSessionRepository.class)
                                    .createSession()
                                    .getId())
                            .isEqualTo("chosen");
                });
        application
                .withBean("own", CookieSerializer.class, DefaultCookieSerializer::new)
                .run(context -> assertThat(context).hasSingleBean(CookieSerializer.class));
    }

    @Test
    @Tag("boot-4")
    void a_war_file_has_the_cookie_of_its_container_and_ignores_the_properties_of_the_server() {
        application
                .withInitializer(context -> {
                    var container = new MockServletContext();
                    container.getSessionCookieConfig().setName("SHOP");
                    container.getSessionCookieConfig().setHttpOnly(true);
                    container.getSessionCookieConfig().setAttribute("SameSite", "Strict");
                    context.setServletContext(container);
                })
                .withPropertyValues("server.servlet.session.timeout=1m", "server.servlet.session.cookie.name=OTHER")
                .run(context -> {
                    var response = new MockHttpServletResponse();
                    context.getBean(CookieSerializer.class)
                            .writeCookieValue(
                                    new CookieSerializer.CookieValue(new MockHttpServletRequest(), response, "id"));
                    assertThat(response.getHeader("Set-Cookie"))
                            .startsWith("SHOP=")
                            .contains("HttpOnly", "SameSite=Strict");
                    assertThat(context.getBean(ConcordSessionRepository.class)
                                    .createSession()
                                    .getMaxInactiveInterval())
                            .isEqualTo(Duration.ofMinutes(30));
                });
    }

    @Configuration(proxyBeanMethods = false)
    static class Database {
        @Bean
        EmbeddedDatabase dataSource() {
            return PeerTest.database();
        }

        @Bean
        DataSourceTransactionManager transactionManager(EmbeddedDatabase database) {
            return new DataSourceTransactionManager(database);
        }
    }

    @Test
    void an_application_that_still_has_spring_session_jdbc_uses_concord_and_is_warned() {
        application.withUserConfiguration(Database.class).run(context -> {
            assertThat(context).getBean(SessionRepository.class).isInstanceOf(ConcordSessionRepository.class);
            assertThat(log.warnings()).anyMatch(line -> line.startsWith("spring-session-jdbc and its settings"));
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableJdbcHttpSession
    static class StillOnJdbc {}

    @Test
    void an_application_that_still_enables_spring_session_jdbc_is_warned_that_it_does_not_use_concord() {
        application.withUserConfiguration(Database.class, StillOnJdbc.class).run(context -> {
            assertThat(context).doesNotHaveBean(ConcordSessionRepository.class);
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("Concord does not store", "JdbcIndexedSessionRepository", "@EnableJdbcHttpSession");
        });
    }

    @Test
    void a_reactive_application_starts_without_the_cluster_and_has_the_timeout_with_the_highest_rank() {
        var ofServer = reactive.withPropertyValues("server.reactive.session.timeout=90");
        var ofSpring = ofServer.withPropertyValues("spring.session.timeout=7m");

        assertTimeout(reactive, Duration.ofMinutes(30));
        assertTimeout(ofServer, Duration.ofSeconds(90));
        assertTimeout(ofSpring, Duration.ofMinutes(7));
        assertTimeout(ofSpring.withUserConfiguration(Customized.class), Duration.ofMinutes(1));
    }

    private static void assertTimeout(ReactiveWebApplicationContextRunner runner, Duration timeout) {
        runner.run(context -> assertThat(context.getBean(ConcordReactiveSessionRepository.class)
                        .createSession()
                        .map(ConcordSession::getMaxInactiveInterval)
                        .block())
                .isEqualTo(timeout));
    }

    @Test
    void a_reactive_application_can_have_another_repository_or_manager() {
        reactive.withBean(ReactiveMapSessionRepository.class, () -> new ReactiveMapSessionRepository(new HashMap<>()))
                .run(context -> assertThat(context).doesNotHaveBean(ConcordReactiveSessionRepository.class));
        var own = new DefaultWebSessionManager();
        reactive.withBean("webSessionManager", WebSessionManager.class, () -> own)
                .run(context ->
                        assertThat(context).getBean(WebSessionManager.class).isSameAs(own));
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
                .withPropertyValues("spring.session.timeout=7m")
                .withUserConfiguration(Customized.class)
                .run(context -> assertThat(context.getBean(ConcordSessionRepository.class)
                                .createSession()
                                .getMaxInactiveInterval())
                        .isEqualTo(Duration.ofMinutes(1)));
    }

    @Configuration(proxyBeanMethods = false)
    static class Customized {
        @Bean
        ReactiveSessionRepositoryCustomizer<ConcordReactiveSessionRepository> briefReactive() {
            return repository -> repository.setDefaultMaxInactiveInterval(Duration.ofMinutes(1));
        }

        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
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
