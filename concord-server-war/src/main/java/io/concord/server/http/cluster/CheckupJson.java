package io.concord.server.http.cluster;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;

import io.concord.core.doctor.Finding;
import io.concord.core.doctor.MemberFacts;
import io.concord.server.service.Checkup;
import io.concord.server.service.SelfReport;
import io.concord.server.service.Traffic;
import jakarta.json.JsonObjectBuilder;

/** A checkup as JSON. Members of an object that are unknown are left out. */
final class CheckupJson {
    private CheckupJson() {}

    static JsonObjectBuilder described(Checkup checkup) {
        var bounds = JSON.createArrayBuilder();
        Traffic.bounds().forEach(bound -> bounds.add(SelfReport.millis(bound)));
        return JSON.createObjectBuilder()
                .add("node", checkup.node())
                .add("findings", array(checkup.findings(), CheckupJson::described))
                .add("members", array(checkup.members(), CheckupJson::described))
                .add("latencyBoundsMillis", bounds);
    }

    static JsonObjectBuilder described(Finding finding) {
        var object = JSON.createObjectBuilder()
                .add("check", finding.check().word())
                .add("subject", finding.subject().name());
        finding.subject().peer().ifPresent(peer -> object.add("peer", peer));
        object.add("result", finding.verdict().word())
                .add("measured", finding.measured().text());
        return finding.advice().isEmpty() ? object : object.add("advice", finding.advice());
    }

    private static JsonObjectBuilder described(SelfReport member) {
        var view = member.clusterView();
        var condition = member.condition();
        var object = JSON.createObjectBuilder()
                .add("id", view.id())
                .add("uptimeMillis", view.uptime().toMillis())
                .add("memoryBytes", view.memoryBytes())
                .add("memoryBytesMax", view.memoryBytesMax())
                .add("disk", described(condition.disk()))
                .add("certificates", array(condition.certificates(), CheckupJson::described))
                .add("requests", described(member.requests()));
        condition.sync().ifPresent(sync -> object.add("syncP99Millis", sync.p99Millis()));
        return object;
    }

    private static JsonObjectBuilder described(MemberFacts.Disk disk) {
        return JSON.createObjectBuilder()
                .add("freeBytes", disk.freeBytes())
                .add("totalBytes", disk.totalBytes())
                .add("logBytes", disk.logBytes());
    }

    private static JsonObjectBuilder described(MemberFacts.Certificate certificate) {
        var object = JSON.createObjectBuilder().add("port", certificate.port());
        certificate.end().ifPresent(end -> object.add("endsAt", end.toString()));
        return object;
    }

    private static JsonObjectBuilder described(Traffic.Counts requests) {
        return JSON.createObjectBuilder()
                .add("reads", requests.reads())
                .add("writes", requests.writes())
                .add("batches", requests.batches())
                .add("errors", requests.errors())
                .add("latency", JSON.createArrayBuilder(requests.latency()));
    }
}
