package io.concord.server.http.callers;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.access.Role;
import io.concord.server.http.requests.FakeExchange;
import io.concord.server.service.Caller;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No other caller can pass for the warm-up, which the audit log and the rate limits leave out. */
class WarmUpTokenTest {
    private final WarmUpToken token = new WarmUpToken();

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/warm-up, true",
        "/v1/batch, true",
        "/v1/kv/warm-up/alice, false",
        "/v1/kv, false",
        "/v1/connection, false",
        "/v1/txn, false",
        "/metrics, false"
    })
    void it_is_valid_only_where_the_scratch_store_serves_it(String path, boolean valid) {
        assertThat(admits(path, token.issue())).isEqualTo(valid);
    }

    @Test
    void it_is_not_valid_on_another_node() {
        var others = new WarmUpToken().issue();

        assertThat(admits("/v1/batch", others)).isFalse();
        token.issue();
        assertThat(admits("/v1/batch", others)).isFalse();
    }

    @Test
    void a_request_without_a_token_is_not_admitted() {
        token.issue();

        assertThat(token.admits(new FakeExchange("POST", "/v1/batch", new byte[0]).request()))
                .isFalse();
    }

    @Test
    void a_caller_with_the_same_name_and_role_is_not_the_warm_up() {
        var namesake = new Caller(Caller.WARM_UP.author(), Set.of(Role.WRITER));

        assertThat(namesake).isEqualTo(Caller.WARM_UP);
        assertThat(namesake.isWarmUp()).isFalse();
    }

    private boolean admits(String path, String authorization) {
        return token.admits(new FakeExchange("POST", path, new byte[0])
                .with("Authorization", authorization)
                .request());
    }
}
