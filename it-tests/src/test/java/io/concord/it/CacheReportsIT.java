package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@OnBothHosts
class CacheReportsIT {
    private static final String REPORTS = "/v1/caches/reports";

    @Test
    void a_caller_reports_and_sees_only_its_own_caches_under_its_own_subject(Host host) throws IOException {
        var admin = host.client("n1", TokenGroup.ADMIN);
        admin.sendJson("PUT", "/v1/namespaces/reported", "{}");
        admin.sendJson("PUT", "/v1/namespaces/unreported", "{\"evictable\":true}");
        var token = Client.json(admin.sendJson("POST", "/v1/tokens", """
                {"name":"reporter","lifetime":"1h","grants":[{"namespace":"reported","key":"**","verbs":["read"]}]}"""));
        var shop = new Client(admin.endpoint(), token.getString("token"));
        var report = """
                {"id":"1f","application":"shop\\ud800","subject":"alice","number":1,"caches":[
                  {"namespace":"reported","mode":"shared","counts":{"hits":3,"misses":1}},
                  {"namespace":"unreported","mode":"shared","counts":{"misses":9}}]}""";

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(shop.sendJson("POST", REPORTS, report).statusCode()).isEqualTo(200);
            assertThat(get(host.client("n3", TokenGroup.READER), "?namespace=reported"))
                    .contains("\"subject\":\"reporter\"", "\"hits\":3,\"misses\":1")
                    .doesNotContain("alice");
        });

        assertThat(get(shop, "")).contains("\"reported\"").doesNotContain("unreported");
        assertThat(get(shop, "?namespace=unreported")).contains("forbidden");
        assertThat(get(admin, "?namespace=unreported")).contains("\"instances\":[]");
        assertThat(get(admin, "?namespace=never-created")).contains("namespace-not-found");
        for (var bad : List.of(
                "{}",
                "[]",
                report.replace(":9", ":1e99"),
                report.replace("unreported", ""),
                "{\"id\":" + "[".repeat(990) + "]".repeat(990) + "}")) {
            assertThat(shop.sendJson("POST", REPORTS, bad).statusCode()).as(bad).isEqualTo(400);
        }
        admin.send("DELETE", "/v1/tokens/" + token.getString("id"), null);
        admin.send("DELETE", "/v1/namespaces/reported", null);
        admin.send("DELETE", "/v1/namespaces/unreported", null);
    }

    private static String get(Client client, String query) throws IOException {
        return Client.text(client.send("GET", "/v1/caches" + query, null));
    }
}
