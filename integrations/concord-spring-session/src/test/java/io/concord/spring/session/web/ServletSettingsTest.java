package io.concord.spring.session.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.session.ConcordSessionRepository;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.security.web.authentication.SpringSessionRememberMeServices;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Tests Boot's properties. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class ServletSettingsTest {
    @EnableAutoConfiguration
    @RestController
    static class Application {
        @Bean
        SecurityFilterChain open(HttpSecurity http) throws Exception {
            return http.build();
        }

        /** Answers with the timeout, and whether the session is stored before the response. */
        @GetMapping("/")
        String session(HttpServletRequest request, boolean remember) {
            var session = request.getSession();
            if (remember) {
                request.setAttribute(SpringSessionRememberMeServices.REMEMBER_ME_LOGIN_ATTR, true);
            }
            var sessions =
                    (ConcordSessionRepository) request.getAttribute(SessionRepositoryFilter.SESSION_REPOSITORY_ATTR);
            return session.getMaxInactiveInterval() + " " + (sessions.findById(session.getId()) != null);
        }
    }

    private static Server start(EmbeddedConcord store, String... properties) {
        return Server.start(store, WebApplicationType.SERVLET, Application.class, properties);
    }

    private static String cookie(HttpResponse<?> response) {
        return response.headers().firstValue("Set-Cookie").orElseThrow();
    }

    private static DelegatingFilterProxyRegistrationBean filter(Server server) {
        return server.context()
                .getBean("sessionRepositoryFilterRegistration", DelegatingFilterProxyRegistrationBean.class);
    }

    @Test
    void the_defaults_and_the_endpoint_are_those_of_boot(EmbeddedConcord store) {
        try (var server = start(store, "management.endpoints.web.exposure.include=sessions")) {
            var response = new User().get(server.uri("/"));

            assertThat(response.body()).isEqualTo("1800 false");
            assertThat(RestClient.create()
                            .get()
                            .uri(server.uri("/actuator/sessions?username=alice"))
                            .retrieve()
                            .body(String.class))
                    .isEqualTo("{\"sessions\":[]}");
            assertThat(cookie(response)).matches("SESSION=[^;]+; Path=/; HttpOnly; SameSite=Lax");
            assertThat(cookie(new User().get(server.uri("/?remember=true")))).contains("Max-Age=2147483647");
            assertThat(filter(server).getOrder()).isEqualTo(SessionRepositoryFilter.DEFAULT_ORDER);
            assertThat(filter(server).determineDispatcherTypes())
                    .containsExactlyInAnyOrder(DispatcherType.ASYNC, DispatcherType.ERROR, DispatcherType.REQUEST);
        }
    }

    @Test
    void the_properties_of_the_server_and_the_filter_apply(EmbeddedConcord store) {
        try (var server = start(
                store,
                "server.servlet.session.timeout=90",
                "server.servlet.session.cookie.name=SHOP",
                "server.servlet.session.cookie.domain=shop.example",
                "server.servlet.session.cookie.path=/shop",
                "server.servlet.session.cookie.http-only=false",
                "server.servlet.session.cookie.secure=true",
                "server.servlet.session.cookie.max-age=600",
                "server.servlet.session.cookie.same-site=strict",
                "server.servlet.session.cookie.partitioned=true",
                "spring.session.servlet.filter-order=-500",
                "spring.session.servlet.filter-dispatcher-types=request,forward")) {
            var response = new User().get(server.uri("/"));

            assertThat(response.body()).isEqualTo("90 false");
            assertThat(cookie(response))
                    .startsWith("SHOP=")
                    .contains("Max-Age=600;", "Domain=shop.example", "Path=/shop", "Secure")
                    .contains("SameSite=Strict", "Partitioned")
                    .doesNotContain("HttpOnly");
            assertThat(filter(server).getOrder()).isEqualTo(-500);
            assertThat(filter(server).determineDispatcherTypes())
                    .containsExactlyInAnyOrder(DispatcherType.REQUEST, DispatcherType.FORWARD);
        }
    }

    @Test
    void the_properties_of_sessions_override_those_of_the_server(EmbeddedConcord store) {
        try (var server = start(
                store,
                "spring.session.timeout=120",
                "server.servlet.session.timeout=90",
                "concord.session.flush-mode=immediate")) {
            assertThat(new User().get(server.uri("/")).body()).isEqualTo("120 true");
        }
    }
}
