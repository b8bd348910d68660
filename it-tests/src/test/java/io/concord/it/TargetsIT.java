package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the answers for the HTTP service discovery of Prometheus. {@link PrometheusIT} has the real Prometheus. */
@OnBothHosts
class TargetsIT {
    private static final String ALL = "/v1/prometheus/targets";

    private final Client client;

    /** New for each test, so that tests do not see each other's instances. */
    private final String name = "it-" + UUID.randomUUID();

    TargetsIT(Host host) {
        client = host.client("n1", TokenGroup.WRITER);
    }

    @AfterEach
    void remove() throws IOException {
        client.send("DELETE", "/v1/services/" + name + "/1", null);
    }

    private void register(String query, String instance) throws IOException {
        assertThat(client.sendJson("PUT", "/v1/services/" + name + "/1" + query, instance)
                        .statusCode())
                .isEqualTo(201);
    }

    private List<JsonObject> groups(String target) throws IOException {
        var response = client.send("GET", target, null);
        assertThat(response.statusCode()).as(Client.text(response)).isEqualTo(200);
        assertThat(Client.header(response, "Content-Type")).startsWith("application/json");
        try (var reader = Json.createReader(new StringReader(Client.text(response)))) {
            return reader.readArray().getValuesAs(JsonObject.class);
        }
    }

    @Test
    void an_instance_is_a_target_whose_labels_have_valid_names() throws IOException {
        register("?ttl=never", """
                {"address":"10.0.0.7","port":8443,"metadata":
                  {"a_b":"kept","a.b":"lost","a~b":"lost","größe":"ä","":"empty","1":[1,null],"secure":true,"__address__":"x"}}""");

        var expected = Client.json("""
                {"targets":["10.0.0.7:8443"],"labels":{
                  "__scheme__":"https",
                  "__meta_concord_service":"%s",
                  "__meta_concord_id":"1",
                  "__meta_concord_address":"10.0.0.7",
                  "__meta_concord_port":"8443",
                  "__meta_concord_healthy":"false",
                  "__meta_concord_metadata_a_b":"kept",
                  "__meta_concord_metadata_gr__e":"ä",
                  "__meta_concord_metadata_":"empty",
                  "__meta_concord_metadata_1":"[1,null]",
                  "__meta_concord_metadata_secure":"true",
                  "__meta_concord_metadata___address__":"x"}}""".formatted(name));
        assertThat(groups(ALL + "/" + name)).containsExactly(expected);
        assertThat(groups(ALL)).contains(expected);
        assertThat(groups(ALL + "/" + name + "?healthy=true")).isEmpty();
        assertThat(groups(ALL + "/" + name + "-unknown")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"shop_1,shop_1:80", "::1,[::1]:80", "[fd00::7],[fd00::7]:80", "fe80::7%eth0,[fe80::7%eth0]:80"})
    void a_target_is_host_and_port(String address, String target) throws IOException {
        register("", "{\"address\":\"" + address + "\",\"port\":80}");

        assertThat(groups(ALL + "/" + name).get(0).getJsonArray("targets")).containsExactly(Json.createValue(target));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no JSON",
                "[]",
                "{}",
                "{\"address\":7,\"port\":80}",
                "{\"address\":\"http://shop/\",\"port\":80}",
                "{\"address\":\"shop:80\",\"port\":80}",
                "{\"address\":\"shop\",\"port\":\"80\"}",
                "{\"address\":\"shop\",\"port\":65536}",
                "{\"address\":\"shop\",\"port\":1e999999}",
                "{\"address\":\"shop\",\"port\":80,\"metadata\":{\"a\":\"\\ud800\"}}"
            })
    void an_entry_that_is_no_instance_is_left_out(String value) throws IOException {
        client.put("services/" + name + "/1", value);

        assertThat(groups(ALL + "/" + name)).isEmpty();
    }

    @Test
    void an_entry_cannot_claim_another_service() throws IOException {
        client.put(
                "services/" + name + "/1",
                "{\"address\":\"a\",\"port\":1,\"service\":\"bank\",\"id\":null,\"metadata\":7}");

        var labels = groups(ALL + "/" + name).get(0).getJsonObject("labels");

        assertThat(labels.getString("__meta_concord_service")).isEqualTo(name);
        assertThat(labels.getString("__meta_concord_id")).isEqualTo("1");
    }
}
