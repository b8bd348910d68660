package io.concord.server.http.cluster;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;
import static io.concord.server.service.SelfReport.millis;

import io.concord.core.doctor.ExpiringToken;
import io.concord.core.doctor.StoreFacts;
import io.concord.server.service.NodeDiagnosis;
import io.concord.server.service.ProbedPeer;
import io.concord.server.service.RecentTimes;
import jakarta.json.JsonObjectBuilder;

/** The diagnosis of a node as JSON. Members of an object that are unknown are left out. */
final class DiagnosisJson {
    private DiagnosisJson() {}

    static JsonObjectBuilder described(NodeDiagnosis found) {
        var object = JSON.createObjectBuilder()
                .add("node", found.node())
                .add("java", found.java())
                .add("receivedAt", found.receivedAt().toEpochMilli())
                .add("answeredAt", found.answeredAt().toEpochMilli())
                .add(
                        "electionTimeoutMillis",
                        found.allowances().electionTimeout().toMillis())
                .add("clockSkewMillis", found.allowances().clockSkew().toMillis())
                .add("disk", described(found.disk()))
                .add("certificates", array(found.certificates(), DiagnosisJson::described))
                .add("peers", array(found.peers(), DiagnosisJson::described));
        found.failure().ifPresent(failure -> object.add("failure", failure));
        found.alarm().ifPresent(alarm -> object.add("alarm", alarm));
        found.openLiberty().ifPresent(version -> object.add("openLiberty", version));
        found.providerKeysReadAt().ifPresent(time -> object.add("providerKeysReadAt", time.toEpochMilli()));
        found.syncs().ifPresent(syncs -> object.add("sync", described(syncs)));
        if (!found.store().equals(StoreFacts.NONE)) {
            object.add("store", described(found.store()));
        }
        if (!found.expiringTokens().isEmpty()) {
            object.add("expiringTokens", array(found.expiringTokens(), DiagnosisJson::described));
        }
        if (!found.gaps().isEmpty()) {
            object.add("gaps", JSON.createArrayBuilder(found.gaps()));
        }
        if (!found.lostAids().isEmpty()) {
            object.add("lostAids", JSON.createArrayBuilder(found.lostAids()));
        }
        return object;
    }

    private static JsonObjectBuilder described(StoreFacts store) {
        return JSON.createObjectBuilder()
                .add("evictableBytes", store.evictableBytes())
                .add("namespaces", array(store.namespaces(), CheckupJson::described));
    }

    private static JsonObjectBuilder described(NodeDiagnosis.Disk disk) {
        return JSON.createObjectBuilder()
                .add("freeBytes", disk.freeBytes())
                .add("totalBytes", disk.totalBytes())
                .add("dataBytes", disk.dataBytes())
                .add("logBytes", disk.logBytes());
    }

    private static JsonObjectBuilder described(RecentTimes.Spread syncs) {
        return JSON.createObjectBuilder()
                .add("count", syncs.count())
                .add("overMillis", syncs.over().toMillis())
                .add("p50Millis", millis(syncs.median()))
                .add("p99Millis", millis(syncs.p99()))
                .add("maxMillis", millis(syncs.max()));
    }

    private static JsonObjectBuilder described(NodeDiagnosis.Certificate certificate) {
        var object = JSON.createObjectBuilder().add("port", certificate.port());
        certificate.end().ifPresent(end -> object.add("endsAt", end.toString()));
        return object;
    }

    private static JsonObjectBuilder described(ProbedPeer peer) {
        var object = JSON.createObjectBuilder().add("id", peer.id()).add("address", peer.address());
        peer.port().ifPresent(port -> object.add("port", port.word()));
        peer.contact()
                .ifPresent(contact -> object.add("roundTripMillis", millis(contact.roundTrip()))
                        .add("clockOffsetMillis", contact.clockOffset().toMillis()));
        return object;
    }

    private static JsonObjectBuilder described(ExpiringToken token) {
        return JSON.createObjectBuilder()
                .add("application", token.application())
                .add("id", token.id())
                .add("endsAt", token.end().toString());
    }
}
