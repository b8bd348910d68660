package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the checkup that one node makes of all members. */
@OnBothHosts
@Tag("wide")
class CheckupIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Client reader;

    CheckupIT(Host host) {
        this.reader = host.client("n1", TokenGroup.READER);
    }

    @Test
    void a_reader_gets_findings_and_figures_of_every_member() throws IOException {
        var ids = objects(reader.status(), "members").stream()
                .map(member -> member.getString("id"))
                .toList();

        await().atMost(TIMEOUT).untilAsserted(() -> {
            var checkup = checkup();
            assertThat(objects(checkup, "members"))
                    .extracting(member -> member.getString("id"))
                    .isEqualTo(ids);
            assertThat(objects(checkup, "findings"))
                    .filteredOn(finding -> finding.getString("check").equals("state"))
                    .extracting(finding -> finding.getString("subject") + " " + finding.getString("result"))
                    .isEqualTo(ids.stream().map(id -> id + " ok").toList());
        });
    }

    @Test
    void a_read_is_counted() throws IOException {
        long before = reads();

        reader.get("checkup");

        await().atMost(TIMEOUT).until(() -> reads() > before);
    }

    private long reads() throws IOException {
        var n1 = objects(checkup(), "members").get(0);
        return n1.getJsonObject("requests").getJsonNumber("reads").longValue();
    }

    private JsonObject checkup() throws IOException {
        var answer = reader.send("GET", "/v1/cluster/checkup", null);
        assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(200);
        return Client.json(answer);
    }

    private static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.getJsonArray(name).getValuesAs(JsonObject.class);
    }
}
