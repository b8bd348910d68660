package shop;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheResult;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.UUID;

@Path("greeting")
public class Greetings {
    @GET
    @CacheResult(cacheName = "greetings")
    public String greeting() {
        return "hello0 " + UUID.randomUUID();
    }

    @CacheInvalidate(cacheName = "greetings")
    public void forget() {}
}
