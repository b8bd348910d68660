package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import org.eclipse.microprofile.faulttolerance.Asynchronous;

/** Uses only MicroProfile, so EnterpriseIT deploys it on Open Liberty, too. */
@Path("/")
@ApplicationScoped
public class Api {
    @Inject
    Prices prices;

    @ApplicationScoped
    @ApplicationPath("api")
    public static class Root extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return Set.of(Api.class);
        }
    }

    @ApplicationScoped
    @CacheDefaults(cacheName = "prices")
    public static class Prices {
        @Asynchronous
        @CacheResult
        public Future<String> of(@CacheKey UUID item, String inDatabase) {
            return CompletableFuture.completedFuture(Objects.requireNonNull(inDatabase));
        }

        @Asynchronous
        @CacheRemove
        public Future<String> change(@CacheKey UUID item, CompletableFuture<String> written) {
            return CompletableFuture.completedFuture(written.join());
        }
    }

    /** Reads after a failure, during a change, and after it. */
    @GET
    @Path("futures")
    public String futures() throws Exception {
        var item = UUID.randomUUID();
        var read = new ArrayList<String>();
        try {
            prices.of(item, null).get();
        } catch (ExecutionException e) {
            read.add("failed");
        }
        var written = new CompletableFuture<String>();
        var change = prices.change(item, written);
        read.add(prices.of(item, "old").get());
        read.add(prices.of(item, "not cached").get());
        written.complete("");
        change.get();
        read.add(prices.of(item, "new").get());
        return read.toString();
    }

    @GET
    @Path("response")
    @CacheResult(cacheName = "responses")
    public Response response() {
        return Response.ok("hello").build();
    }
}
