package shop;

import io.concord.client.Concord;
import io.concord.spring.integration.ConcordLeaderInitiator;
import io.concord.spring.integration.ConcordLockRegistry;
import jakarta.servlet.http.HttpSession;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@EnableCaching
@SpringBootApplication
public class Shop {
    @Bean
    ConcordLockRegistry locks(Concord concord) {
        return new ConcordLockRegistry(concord, "shop.");
    }

    @Bean
    ConcordLeaderInitiator leader(Concord concord) {
        return new ConcordLeaderInitiator(concord, new DefaultCandidate("node-7", "scheduler"));
    }

    @Component
    @ConfigurationProperties("shop")
    public static class Texts {
        private volatile String greeting = "";

        public String getGreeting() {
            return greeting;
        }

        public void setGreeting(String greeting) {
            this.greeting = greeting;
        }
    }

    @RestController
    public static class Pages {
        @Cacheable("offers")
        @GetMapping("/offer")
        public String offer() {
            return UUID.randomUUID().toString();
        }

        @GetMapping("/session")
        public String session(HttpSession session) {
            session.setAttribute("customer", "alice");
            return session.getId();
        }
    }
}
