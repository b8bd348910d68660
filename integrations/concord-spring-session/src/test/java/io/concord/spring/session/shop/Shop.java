package io.concord.spring.session.shop;

import io.concord.spring.session.ConcordSessionRepository;
import jakarta.servlet.http.HttpSession;
import java.security.Principal;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
public class Shop {
    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    /** A user who logs in again is logged out elsewhere, at whichever instance that is. */
    @Bean
    SecurityFilterChain security(HttpSecurity http, ConcordSessionRepository sessions) throws Exception {
        return http.authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                .formLogin(Customizer.withDefaults())
                .sessionManagement(management -> management
                        .maximumSessions(1)
                        .sessionRegistry(new SpringSessionBackedSessionRegistry<>(sessions)))
                .build();
    }

    /** Counts the visits of a user. */
    @RestController
    static class Counter {
        @GetMapping("/")
        String visits(Principal user, HttpSession session) {
            int visits = session.getAttribute("visits") instanceof Integer before ? before + 1 : 1;
            session.setAttribute("visits", visits);
            return user.getName() + ": " + visits;
        }
    }
}
