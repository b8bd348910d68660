package io.concord.sample;

import io.concord.spring.ConcordCacheManager;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A shop whose instances cache prices in their own memory. Its greeting is configured. */
@EnableCaching
@SpringBootApplication
public class Shop {
    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    /** Returns prices. Each names the load and the process that computed it. */
    @Service
    static class Prices {
        private final AtomicInteger loads = new AtomicInteger();

        @Cacheable(cacheNames = "prices", sync = true)
        public String of(int product) {
            long process = ProcessHandle.current().pid();
            return product + ".99, load " + loads.incrementAndGet() + " of process " + process;
        }
    }

    /** The HTTP interface of the shop. */
    @RestController
    static class Counter {
        private final Prices prices;
        private final ConcordCacheManager caches;
        private final Environment configuration;

        Counter(Prices prices, ConcordCacheManager caches, Environment configuration) {
            this.prices = prices;
            this.caches = caches;
            this.configuration = configuration;
        }

        @GetMapping("/greeting")
        String greeting() {
            return configuration.getProperty("greeting", "hello");
        }

        @GetMapping("/prices/{product}")
        String price(@PathVariable("product") int product) {
            return prices.of(product);
        }

        @DeleteMapping("/catalogue")
        void forget() {
            caches.evictTag("catalogue");
        }
    }
}
