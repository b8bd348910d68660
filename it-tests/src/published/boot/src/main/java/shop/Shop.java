package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;

@EnableCaching
@SpringBootApplication
public class Shop {
    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(Shop.class)) {
            System.out.println("The offer is " + context.getBean(Shop.class).offerFor("alice", arguments[0]));
        }
    }

    @Cacheable(cacheNames = "offers", key = "#customer")
    public String offerFor(String customer, String offer) {
        return offer;
    }
}
