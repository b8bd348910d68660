package shop;

import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.resteasy.reactive.RestQuery;

/** Holds calls at a named place until the test lets them go on. */
@Path("gate")
public class Gates {
    private static final Map<String, CompletableFuture<String>> OPEN = new ConcurrentHashMap<>();
    private static final Map<String, Integer> ARRIVED = new ConcurrentHashMap<>();

    static CompletableFuture<String> arrive(String gate) {
        if (gate == null) {
            return CompletableFuture.completedFuture("");
        }
        ARRIVED.merge(gate, 1, Integer::sum);
        return OPEN.computeIfAbsent(gate, first -> new CompletableFuture<>());
    }

    @GET
    @Path("arrived")
    public Uni<Integer> arrived(@RestQuery String gate) {
        return Uni.createFrom().item(ARRIVED.getOrDefault(gate, 0));
    }

    @GET
    @Path("open")
    public Uni<Boolean> open(@RestQuery String gate) {
        return Uni.createFrom().item(arrive(gate).complete(""));
    }
}
