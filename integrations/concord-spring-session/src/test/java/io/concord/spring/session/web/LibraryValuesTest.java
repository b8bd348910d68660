package io.concord.spring.session.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import jakarta.servlet.http.HttpSession;
import java.io.Serializable;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kotlin.Pair;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.data.domain.Sort;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Tests that a login and a cart with values of libraries reach another instance, without any setting. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class LibraryValuesTest {
    @SuppressWarnings("serial")
    record Customer(String name, Set<String> shops, Map<String, Sort> orders) implements Serializable {}

    @SuppressWarnings("serial")
    record Cart(List<Pair<String, Integer>> items) implements Serializable {
        static Cart with(@Nullable Cart cart, String item) {
            return new Cart(ImmutableList.<Pair<String, Integer>>builder()
                    .addAll(Objects.requireNonNullElse(cart, new Cart(List.of()))
                            .items())
                    .add(new Pair<>(item, 1))
                    .build());
        }
    }

    private static Authentication logIn(Authentication attempt) {
        var customer = new Customer(
                attempt.getName(), ImmutableSet.of("paris", "rome"), ImmutableMap.of("books", Sort.by("title")));
        return UsernamePasswordAuthenticationToken.authenticated(customer, null, List.of());
    }

    @EnableAutoConfiguration
    @RestController
    static class OfServlets {
        @Bean
        SecurityFilterChain security(HttpSecurity http) throws Exception {
            AuthenticationManager logins = LibraryValuesTest::logIn;
            return http.authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .authenticationManager(logins)
                    .csrf(csrf -> csrf.disable())
                    .formLogin(Customizer.withDefaults())
                    .build();
        }

        @GetMapping("/account")
        String account(Principal user) {
            return user.getName();
        }

        @GetMapping("/cart")
        String cart(String add, HttpSession session) {
            var cart = Cart.with((Cart) session.getAttribute("cart"), add);
            session.setAttribute("cart", cart);
            return cart.items().toString();
        }
    }

    @EnableAutoConfiguration
    @RestController
    static class OfWebFlux {
        @Bean
        SecurityWebFilterChain security(ServerHttpSecurity http) {
            ReactiveAuthenticationManager logins = attempt -> Mono.just(logIn(attempt));
            return http.authorizeExchange(all -> all.anyExchange().authenticated())
                    .authenticationManager(logins)
                    .csrf(ServerHttpSecurity.CsrfSpec::disable)
                    .formLogin(Customizer.withDefaults())
                    .build();
        }

        @GetMapping("/account")
        String account(Principal user) {
            return user.getName();
        }

        @GetMapping("/cart")
        String cart(String add, WebSession session) {
            var cart = Cart.with(session.getAttribute("cart"), add);
            session.getAttributes().put("cart", cart);
            return cart.items().toString();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void a_login_and_a_cart_reach_the_other_instance(WebApplicationType type, EmbeddedConcord store) {
        var application = type == WebApplicationType.SERVLET ? OfServlets.class : OfWebFlux.class;
        try (var one = Server.start(store, type, application);
                var other = Server.start(store, type, application)) {
            var alice = new User();

            alice.post(one.uri("/login"), "username=alice&password=secret");
            alice.get(other.uri("/cart?add=book"));
            alice.get(one.uri("/cart?add=pen"));

            assertThat(alice.get(other.uri("/account")).body())
                    .isEqualTo("Customer[name=alice, shops=[paris, rome], orders={books=title: ASC}]");
            assertThat(alice.get(other.uri("/cart?add=ink")).body()).isEqualTo("[(book, 1), (pen, 1), (ink, 1)]");
        }
    }
}
