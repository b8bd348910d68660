package shop;

import io.concord.client.Concord;
import io.concord.client.Ttl;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

@RestController
@SpringBootApplication
public class Shop {
    private final Concord concord;

    public Shop(Concord concord) {
        this.concord = concord;
    }

    @GetMapping("/visits")
    public Mono<Long> visits() {
        return Mono.fromFuture(concord.entries().incrementAsync("visits", 1, Ttl.never()));
    }
}
