package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what a caller learns about itself and its permissions. */
@OnBothHosts
class SelfIT {
    static final String SELF = "/v1/authz/self";

    private static final String RULE = "/v1/rules/self";

    private final Host host;
    private final Client admin;

    SelfIT(Host host) {
        this.host = host;
        this.admin = host.client("n1", TokenGroup.ADMIN);
    }

    @AfterEach
    void deleteRule() throws IOException {
        admin.send("DELETE", RULE, null);
    }

    @Test
    void a_role_is_a_grant_for_every_key() throws IOException {
        var self = self(host.token("bob", TokenGroup.READER, Duration.ofHours(1)));

        assertThat(self.getString("subject")).contains("bob");
        assertThat(self.getString("issuer")).isNotEmpty();
        assertThat(self.getJsonArray("groups").getValuesAs(JsonString::getString))
                .containsExactly("concord-reader");
        assertThat(Instant.parse(self.getString("expires")))
                .isCloseTo(Instant.now().plus(Duration.ofHours(1)), within(5, ChronoUnit.MINUTES));
        assertThat(self.getBoolean("admin")).isFalse();
        assertThat(self.getJsonArray("grants"))
                .containsExactly(Client.json("{\"namespace\":\"*\",\"key\":\"**\",\"verbs\":[\"read\",\"watch\"]}"));
        assertThat(self(host.token(TokenGroup.ADMIN)).getBoolean("admin")).isTrue();
    }

    @Test
    void grants_have_the_values_of_claims_and_a_caller_without_any_may_ask() throws IOException {
        admin.sendJson("PUT", RULE, """
                {"groups":["concord-writer"],"grants":[
                  {"namespace":"shop","key":"users/{claim:sub}/**","verbs":["read","write"]},
                  {"namespace":"shop","key":"teams/{claim:missing}/**","verbs":["read"]}]}""");

        var writer = self(host.token("bob", TokenGroup.WRITER, Duration.ofHours(1)));

        assertThat(writer.getJsonArray("grants"))
                .containsExactly(Client.json(
                        "{\"namespace\":\"shop\",\"key\":\"users/bob/**\",\"verbs\":[\"read\",\"write\"]}"));
        assertThat(self(host.token(TokenGroup.READER)).getJsonArray("grants")).isEmpty();
    }

    private JsonObject self(String token) throws IOException {
        var answer = new Client(host.endpoint("n1"), token).send("GET", SELF, null);
        assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(200);
        return Client.json(answer);
    }
}
