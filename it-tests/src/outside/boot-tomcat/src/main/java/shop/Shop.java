package shop;

import jakarta.servlet.http.HttpSession;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@EnableCaching
@RestController
@SpringBootApplication
public class Shop {
    @Cacheable("offers")
    public String offerFor(String customer) {
        return UUID.randomUUID().toString();
    }

    @GetMapping("/session")
    public String session(HttpSession session) {
        return session.getId();
    }
}
