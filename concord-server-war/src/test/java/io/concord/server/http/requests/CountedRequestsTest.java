package io.concord.server.http.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.service.Traffic;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that the charts of the console show. */
class CountedRequestsTest {
    private final Traffic traffic = new Traffic();
    private final CountedRequests meter = new CountedRequests(traffic);

    @ParameterizedTest
    @CsvSource({
        "GET,/v1/kv/a,get,ok,1 0 0 0 1",
        "GET,/v1/kv/a,get,not-found,1 0 0 0 1",
        "PUT,/v1/kv/a,put,unavailable,0 1 0 1 1",
        "POST,/v1/batch,execute,ok,0 0 1 0 1",
        "POST,/v1/txn,execute,ok,0 1 0 0 1",
        "POST,/v1/locks/nightly,acquire,ok,0 1 0 0 0",
        "GET,/v1/connection,connect,ok,0 0 0 0 0",
        "GET,/v1/cluster/checkup,checkup,ok,0 0 0 0 0",
        "POST,/v1/authz/explain,explain,ok,0 0 0 0 0"
    })
    void a_request_counts_as_read_write_batch_error_and_time(
            String method, String path, String operation, String result, String expected) {
        meter.finished(method, path, operation, result, Duration.ofMillis(3));

        var counts = traffic.counts();
        long timed = counts.latency().stream().mapToLong(Long::longValue).sum();
        assertThat("%d %d %d %d %d"
                        .formatted(counts.reads(), counts.writes(), counts.batches(), counts.errors(), timed))
                .isEqualTo(expected);
    }

    @Test
    void a_time_is_in_the_first_bucket_whose_bound_it_does_not_exceed() {
        var first = Traffic.bounds().get(0);

        traffic.time(Duration.ZERO);
        traffic.time(first);
        traffic.time(first.plusNanos(1_000));
        traffic.time(Duration.ofHours(1));

        assertThat(traffic.counts().latency())
                .hasSize(Traffic.bounds().size() + 1)
                .startsWith(2L, 1L, 0L)
                .endsWith(0L, 1L);
    }
}
