package io.concord.sample;

import java.io.Serializable;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/**
 * An application whose cached method returns a future. An integration test runs it in the executable jar, whose classes the class
 * loader of the common pool does not see.
 */
@EnableCaching
@EnableAutoConfiguration
@SpringBootConfiguration(proxyBeanMethods = false)
public class FuturePrices {
    /** A value of a class that only the application has. */
    record Price(String text, long process) implements Serializable {}

    /** Returns prices, and the process that computed each. */
    static class Prices {
        @Cacheable("future-prices")
        public CompletableFuture<Price> of(int product) {
            return CompletableFuture.supplyAsync(
                    () -> new Price(product + ".99", ProcessHandle.current().pid()));
        }
    }

    @Bean
    static Prices prices() {
        return new Prices();
    }

    /** Prints the price of a product, and whether the code that depends on the future could load the class of the price by its name. */
    public static void main(String[] arguments) {
        var application = new SpringApplication(FuturePrices.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        try (var context = application.run(arguments)) {
            var line = context.getBean(Prices.class)
                    .of(1)
                    .thenApply(price -> price.text() + " from process " + price.process() + ", class found: "
                            + canLoad(Price.class.getName()));
            System.out.println(line.join());
        }
    }

    private static boolean canLoad(String name) {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader())
                    .getName()
                    .equals(name);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
