package io.concord.server.http.requests;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Routes;
import io.concord.server.service.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts requests for data as {@link Traffic}. It leaves out requests about the cluster and the caller's permissions, so that
 * watching an idle cluster does not make it look busy.
 */
public final class CountedRequests implements RequestMeter {
    private static final List<String> UNCOUNTED = List.of("/v1/cluster/", "/v1/authz/");

    /** The operation that opens a standing connection. Each message on it is a request of its own. */
    private static final String CONNECT = "connect";

    /** A refusal, such as that of a missing key, is an ordinary answer. */
    private static final Set<String> FAILURES = Stream.of(ErrorCode.values())
            .filter(code -> code.status() >= 500)
            .map(ErrorCode::code)
            .collect(Collectors.toUnmodifiableSet());

    private final Traffic traffic;

    public CountedRequests(Traffic traffic) {
        this.traffic = traffic;
    }

    @Override
    public void finished(String method, String path, String operation, String result, Duration elapsed) {
        if (operation.equals(CONNECT) || isUncounted(path)) {
            return;
        }
        traffic.count(kind(method, path), FAILURES.contains(result));
        if (!operation.equals(WAITING)) {
            traffic.time(elapsed);
        }
    }

    private static boolean isUncounted(String path) {
        for (var prefix : UNCOUNTED) {
            if (path.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static Traffic.Kind kind(String method, String path) {
        if (path.equals(Routes.BATCH)) {
            return Traffic.Kind.BATCH;
        }
        return method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS")
                ? Traffic.Kind.READ
                : Traffic.Kind.WRITE;
    }
}
