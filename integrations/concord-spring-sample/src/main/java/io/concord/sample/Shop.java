package io.concord.sample;

import io.concord.spring.ConcordCacheManager;
import java.math.BigDecimal;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.core.env.Environment;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** A shop whose instances cache prices in their own memory. Its greeting is configured. */
@EnableCaching
@SpringBootApplication
public class Shop {
    public static void main(String[] arguments) {
        ParentWatch.startInDemo();
        SpringApplication.run(Shop.class, arguments);
    }

    /** The HTTP interface of the shop. */
    @RestController
    static class Counter {
        private final Prices prices;
        private final ObjectProvider<ConcordCacheManager> caches;
        private final Environment configuration;

        Counter(Prices prices, ObjectProvider<ConcordCacheManager> caches, Environment configuration) {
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

        @PutMapping("/prices/{product}")
        void change(@PathVariable("product") int product, @RequestParam("amount") BigDecimal amount) {
            prices.change(product, amount);
        }

        @DeleteMapping("/catalogue")
        void forget() {
            caches.getObject().evictTag("catalogue");
        }

        @ExceptionHandler(EmptyResultDataAccessException.class)
        @ResponseStatus(HttpStatus.NOT_FOUND)
        String unknownProduct() {
            return "The shop has only the products 1 to 1000.";
        }
    }
}
