package io.concord.server.http.cluster;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.service.CheckupService;
import io.concord.server.service.ClusterHealth;
import io.concord.server.service.ClusterService;
import io.concord.server.service.Deadline;
import io.concord.server.service.DiagnosisService;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Shows the cluster as this node sees it, even without a leader, and lets an operator change it. */
@Path("/v1/cluster")
@Dependent
@Produces(MediaType.APPLICATION_JSON)
public class ClusterResource extends StoreResource {
    private final ClusterService cluster;
    private final DiagnosisService diagnoses;
    private final CheckupService checkups;

    @Inject
    public ClusterResource(
            ClusterService cluster,
            DiagnosisService diagnoses,
            CheckupService checkups,
            StoreService store,
            NodeConfig config) {
        super(store, config);
        this.cluster = cluster;
        this.diagnoses = diagnoses;
        this.checkups = checkups;
    }

    @GET
    @Path("status")
    public Response status() {
        return json(
                StatusJson.described(seen(), cluster.mayCount(caller())).add("snapshotIndex", cluster.snapshotIndex()));
    }

    @GET
    @Path("members")
    public Response members() {
        return EntryResponses.json(StatusJson.members(seen().status()).build()).build();
    }

    /** Returns what this node finds out about its own condition, for {@code concord doctor}. */
    @GET
    @Path("diagnosis")
    public CompletionStage<Response> diagnosis() {
        query(Set.of());
        return diagnoses.diagnose(caller()).thenApply(found -> json(DiagnosisJson.described(found)));
    }

    /** Returns the condition of all members, and what {@code concord doctor} would say about it. */
    @GET
    @Path("checkup")
    public CompletionStage<Response> checkup() {
        query(Set.of());
        return checkups.checkUp(caller()).thenApply(found -> json(CheckupJson.described(found)));
    }

    @POST
    @Path("members/{id}/promote")
    public CompletionStage<Response> promote(@PathParam("id") String id) {
        return cluster.promote(caller(), id, deadline())
                .thenApply(done -> Response.noContent().build());
    }

    @DELETE
    @Path("members/{id}")
    public CompletionStage<Response> remove(@PathParam("id") String id) {
        return cluster.remove(caller(), id, deadline())
                .thenApply(done -> Response.noContent().build());
    }

    /** Makes this node write a snapshot, and returns the index up to which it has every entry of the log. */
    @POST
    @Path("snapshot")
    public CompletionStage<Response> snapshot() {
        return cluster.snapshot(caller(), deadline())
                .thenApply(index -> json(JSON.createObjectBuilder().add("index", index)));
    }

    @POST
    @Path("finish-upgrade")
    public CompletionStage<Response> finishUpgrade() {
        return cluster.finishUpgrade(caller(), deadline())
                .thenApply(done -> Response.noContent().build());
    }

    /** Moves leadership. The answer names no successor if no member can take over or this node is not the leader. */
    @POST
    @Path("hand-over")
    public CompletionStage<Response> handOver() {
        query(Set.of());
        return cluster.handOver(caller()).thenApply(successor -> {
            var object = JSON.createObjectBuilder();
            successor.ifPresent(id -> object.add("successor", id));
            return json(object);
        });
    }

    private static Response json(JsonObjectBuilder object) {
        return EntryResponses.json(object.build()).build();
    }

    private ClusterHealth seen() {
        query(Set.of());
        return cluster.health(caller());
    }

    private Deadline deadline() {
        return requests.writeDeadline(request, query(TIMEOUT));
    }
}
