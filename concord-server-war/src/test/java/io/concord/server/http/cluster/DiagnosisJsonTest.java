package io.concord.server.http.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.doctor.StoreFacts;
import io.concord.server.service.NodeDiagnosis;
import io.concord.server.service.ProbedPeer;
import io.concord.server.service.RecentTimes;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiagnosisJsonTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private static JsonObject body(
            Optional<RecentTimes.Spread> syncs, ProbedPeer peer, Optional<Instant> end, String... advice) {
        return DiagnosisJson.described(new NodeDiagnosis(
                        "n1",
                        "17",
                        NOW,
                        NOW.plusMillis(5),
                        Optional.empty(),
                        Optional.of("look"),
                        new NodeDiagnosis.Allowances(Duration.ofSeconds(1), Duration.ofSeconds(30)),
                        new NodeDiagnosis.Disk(4, 3, 2, 1),
                        syncs,
                        List.of(new NodeDiagnosis.Certificate("cluster", end)),
                        List.of(advice),
                        List.of(advice),
                        end.map(known -> "26.0.0.5"),
                        Optional.empty(),
                        List.of(),
                        List.of(peer),
                        StoreFacts.NONE))
                .build();
    }

    @Test
    void known_values_are_converted_to_their_units() {
        var spread = new RecentTimes.Spread(
                9, Duration.ofSeconds(4), Duration.ofNanos(1_234_567), Duration.ofMillis(2), Duration.ofMillis(3));
        var contact = new ProbedPeer.Contact(Duration.ofNanos(812_999), Duration.ofMillis(-3));
        var peer = new ProbedPeer("n2", "h2:7800", Optional.of(contact), Optional.of(ProbedPeer.Port.UNKNOWN_HOST));

        var body = body(Optional.of(spread), peer, Optional.of(NOW), "Add a bell.");

        assertThat(body)
                .hasToString("{'node':'n1','java':'17','receivedAt':1767268800000,'answeredAt':1767268800005,"
                        .concat("'electionTimeoutMillis':1000,'clockSkewMillis':30000,")
                        .concat("'disk':{'freeBytes':4,'totalBytes':3,'dataBytes':2,'logBytes':1},")
                        .concat("'certificates':[{'port':'cluster','endsAt':'2026-01-01T12:00:00Z'}],")
                        .concat("'peers':[{'id':'n2','address':'h2:7800','port':'unknown-host',")
                        .concat(
                                "'roundTripMillis':0.812,'clockOffsetMillis':-3}],'alarm':'look','openLiberty':'26.0.0.5',")
                        .concat(
                                "'sync':{'count':9,'overMillis':4000,'p50Millis':1.234,'p99Millis':2.0,'maxMillis':3.0},")
                        .concat("'gaps':['Add a bell.'],'lostAids':['Add a bell.']}")
                        .replace('\'', '"'));
    }

    @Test
    void unknown_values_are_left_out() {
        var peer = new ProbedPeer("n2", "", Optional.empty(), Optional.empty());

        var body = body(Optional.empty(), peer, Optional.empty());

        assertThat(body).doesNotContainKeys("failure", "sync", "gaps", "lostAids", "openLiberty");
        assertThat(body.getJsonArray("certificates")).hasToString("[{\"port\":\"cluster\"}]");
        assertThat(body.getJsonArray("peers")).hasToString("[{\"id\":\"n2\",\"address\":\"\"}]");
    }
}
