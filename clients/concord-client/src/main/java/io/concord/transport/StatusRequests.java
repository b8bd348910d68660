package io.concord.transport;

import io.concord.core.format.FormatException;
import io.concord.core.protocol.client.Json;
import io.concord.telemetry.ClusterStatus;
import io.concord.transport.runtime.Failure;
import io.concord.transport.token.TokenSource;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Asks single endpoints for their status, without retries. The answers do not change where operations go. */
record StatusRequests(List<Endpoint> all, Supplier<Endpoint> current, TokenSource tokens, Exchange exchange) {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Returns all endpoints, beginning with the one that gets the operations. */
    List<URI> endpoints() {
        return Stream.concat(Stream.of(current.get()), all.stream())
                .map(Endpoint::uri)
                .distinct()
                .toList();
    }

    /** Never fails. */
    CompletableFuture<Answer> ask(URI endpoint) {
        return tokens.current()
                .thenCompose(token -> exchange.status(endpoint, token, TIMEOUT_NANOS))
                .exceptionally(Reasons::notSent);
    }

    /** Like {@link #ask}, but waits, and asks once more if a refused token can be renewed. */
    Answer await(URI endpoint) {
        var token = tokens.current().exceptionally(none -> Optional.empty());
        var answer = ask(endpoint).join();
        return answer.refusesToken() && tokens.renew(token.join())
                ? ask(endpoint).join()
                : answer;
    }

    /**
     * Waits for the status of the cluster. A node without a leader may only be cut off, so its status counts only if no other node
     * knows a leader.
     *
     * @param onNone gets the reasons of all endpoints if the result is empty
     */
    Optional<ClusterStatus> find(Consumer<Failure> onNone) {
        var reasons = new StringJoiner("; ");
        ClusterStatus found = null;
        String refusal = null;
        for (var endpoint : endpoints()) {
            var answer = await(endpoint);
            if (answer instanceof Answer.Responded responded) {
                try {
                    found = read(Json.parse(responded.json()));
                    if (found.leader().isPresent()) {
                        break;
                    }
                } catch (FormatException e) {
                    reasons.add(endpoint + ": " + e.getMessage());
                }
            } else if (answer instanceof Answer.Refused refused) {
                refusal = refused.code();
                reasons.add(endpoint + ": " + refused.code() + ": " + refused.detail());
            } else if (answer instanceof Answer.NotServed notServed) {
                reasons.add(endpoint + ": " + notServed.reason());
            }
        }
        if (found == null) {
            var message = reasons.toString();
            onNone.accept(refusal == null ? Failure.unavailable(message) : Failure.refused(refusal, message));
        }
        return Optional.ofNullable(found);
    }

    private static ClusterStatus read(Json status) {
        var members = status.get("members").elements().stream()
                .map(member -> new ClusterStatus.Member(
                        member.get("id").text(),
                        member.get("address").text(),
                        member.get("voter").isTrue(),
                        member.get("reachable").isTrue()))
                .toList();
        var store = new ClusterStatus.Store(
                status.get("memoryBytes").number(),
                status.get("memoryBytesMax").number(),
                optional(status, "entries"),
                status.get("appliedIndex").number(),
                optional(status, "snapshotIndex"));
        return new ClusterStatus(
                status.get("node").text(),
                status.find("leader").map(Json::text),
                status.get("term").number(),
                members,
                store);
    }

    private static OptionalLong optional(Json status, String name) {
        return status.find(name).stream().mapToLong(Json::number).findAny();
    }
}
