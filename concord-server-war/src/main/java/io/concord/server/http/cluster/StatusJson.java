package io.concord.server.http.cluster;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;

import io.concord.core.doctor.Fault;
import io.concord.server.service.ClusterHealth;
import io.concord.server.service.ClusterStatus;
import io.concord.server.service.MemberStatus;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

/** The cluster as JSON. Members of an object that are unknown are left out. */
final class StatusJson {
    private StatusJson() {}

    /** @param counted whether to tell how many entries this node has, and their size */
    static JsonObjectBuilder described(ClusterHealth health, boolean counted) {
        var cluster = health.status();
        var local = cluster.local();
        var object = JSON.createObjectBuilder()
                .add("node", cluster.node())
                .add("cluster", cluster.cluster())
                .add("status", summary(cluster))
                .add("role", local.role())
                .add("term", cluster.term())
                .add("commitIndex", local.commitIndex())
                .add("appliedIndex", local.appliedIndex())
                .add("lastIndex", local.lastIndex())
                .add("revision", local.revision())
                .add("memoryBytes", local.memoryBytes())
                .add("memoryBytesMax", cluster.memoryBytesMax())
                .add("uptimeMillis", local.uptimeMillis())
                .add("version", local.version())
                .add("formatLevel", cluster.formatLevel())
                .add("majority", cluster.majority())
                .add("reachableVoters", cluster.reachableVoters())
                .add("members", members(cluster));
        cluster.clusterId().ifPresent(id -> object.add("clusterId", id));
        cluster.leader().ifPresent(leader -> object.add("leader", leader));
        var faults = health.faults().stream().map(StatusJson::described).toList();
        if (!faults.isEmpty()) {
            object.add("faults", JSON.createArrayBuilder(faults));
        }
        return counted ? object.add("entries", local.entries()).add("bytes", local.bytes()) : object;
    }

    private static JsonObject described(Fault fault) {
        return JSON.createObjectBuilder()
                .add("check", fault.check().word())
                .add("subject", fault.subject())
                .add("severity", fault.severity().word())
                .add("text", fault.text())
                .build();
    }

    static JsonArrayBuilder members(ClusterStatus cluster) {
        return array(cluster.members(), StatusJson::described);
    }

    private static JsonObjectBuilder described(MemberStatus member) {
        var object = JSON.createObjectBuilder()
                .add("id", member.id())
                .add("address", member.address())
                .add("voter", member.voter())
                .add("reachable", member.reachable());
        if (member.awaitsVote()) {
            object.add("awaitsVote", true);
        }
        member.lagEntries().ifPresent(lag -> object.add("lagEntries", lag));
        member.formatLevel().ifPresent(level -> object.add("formatLevelMax", level));
        member.report()
                .filter(report -> member.reachable())
                .ifPresent(report -> object.add("role", report.role())
                        .add("term", report.term())
                        .add("commitIndex", report.commitIndex())
                        .add("revision", report.revision())
                        .add("uptimeMillis", report.uptimeMillis())
                        .add("version", report.version()));
        return object;
    }

    /** Returns {@code ok}, {@code no-leader}, or {@code no-quorum} if too few members can be reached. */
    private static String summary(ClusterStatus cluster) {
        if (cluster.leader().isPresent()) {
            return "ok";
        }
        return cluster.reachableVoters() < cluster.majority() ? "no-quorum" : "no-leader";
    }
}
