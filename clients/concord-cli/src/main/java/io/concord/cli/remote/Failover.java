package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.ErrorCode.Effect;
import io.concord.core.protocol.client.LocalRefusals;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the endpoints in turn, until one of them answers it or the time is over. Each attempt gets a share of the
 * remaining time, so that an endpoint that never answers leaves time for the others. {@code T} is the type of a response body.
 */
final class Failover<T> {
    private static final Duration ROUND_PAUSE = Duration.ofMillis(250);

    /** Shortest time for an attempt. A missing answer after less time would say nothing about the endpoint. */
    private static final Duration SHARE_MIN = Duration.ofMillis(100);

    /** Sends the request to one endpoint. */
    @FunctionalInterface
    interface Attempt<T> {
        HttpResponse<T> at(URI endpoint, Duration limit) throws IOException, InterruptedException;
    }

    /** Reads the body of a refusal. */
    @FunctionalInterface
    interface BodyReader<T> {
        String read(T body) throws IOException;
    }

    private final RemoteRequest request;
    private final Duration timeout;
    private final Attempt<T> attempt;
    private final BodyReader<T> reader;
    private final Map<URI, String> tried = new LinkedHashMap<>();
    private boolean mayHaveHappened;

    private final LocalRefusals refusals = new LocalRefusals();

    /** The last refusal that may concern only one endpoint; null if there is none. */
    private @Nullable CommandFailure refusedByOne;

    /** Shortest time, in this round, after which an endpoint can be asked again. */
    private Duration rest = Duration.ZERO;

    Failover(RemoteRequest request, Duration timeout, Attempt<T> attempt, BodyReader<T> reader) {
        this.request = request;
        this.timeout = timeout;
        this.attempt = attempt;
        this.reader = reader;
    }

    /**
     * Returns the first successful answer.
     *
     * @throws CommandFailure if there is none in time, or the request is refused
     */
    HttpResponse<T> among(List<URI> endpoints) {
        var end = Instant.now().plus(timeout);
        for (boolean first = true; ; first = false) {
            boolean anyAnswered = false;
            rest = timeout;
            for (int number = 0; number < endpoints.size(); number++) {
                // If an endpoint has answered, for example that it has no leader, the last one leaves time for another
                // round.
                int parts = endpoints.size() - number + (anyAnswered ? 1 : 0);
                var share = Duration.between(Instant.now(), end).dividedBy(parts);
                if (!first && share.compareTo(SHARE_MIN) < 0) {
                    throw noAnswer();
                }
                var endpoint = endpoints.get(number);
                try {
                    var response = attempt.at(endpoint, atLeastOneMilli(share));
                    if (Problems.isSuccess(response.statusCode(), response.headers())) {
                        return response;
                    }
                    passOver(endpoint, response, reader.read(response.body()));
                    anyAnswered = true;
                } catch (IOException e) {
                    rest = Duration.ZERO;
                    var unanswered = Unanswered.of(endpoint, e);
                    passOver(endpoint, unanswered.reason(), unanswered.maybeSent());
                } catch (InterruptedException e) {
                    throw interrupted(endpoint);
                }
            }
            if (refusedByOne != null && refusals.areFinal(endpoints)) {
                throw mayHaveHappened ? indeterminate(refusedByOne) : refusedByOne;
            }
            pause(end);
        }
    }

    private static Duration atLeastOneMilli(Duration share) {
        return share.toMillis() < 1 ? Duration.ofMillis(1) : share;
    }

    /** Returns if the next endpoint can be asked after this error response; throws if the refusal is final. */
    private void passOver(URI endpoint, HttpResponse<?> response, String body) {
        var error = Problems.read(response, body);
        var failure = Problems.failure(error);
        var reason = String.valueOf(failure.getMessage());
        if (error.isLocal()) {
            refusals.add(endpoint);
            refusedByOne = error.code().isPresent()
                    ? failure
                    : new CommandFailure(failure.exitCode(), endpoint + ": " + reason);
        } else if (error.effect() == Effect.REFUSED) {
            throw mayHaveHappened && !failure.isOfTheStore() ? indeterminate(failure) : failure;
        } else {
            rest = rest.compareTo(error.pause()) < 0 ? rest : error.pause();
        }
        passOver(endpoint, reason, error.effect() == Effect.INDETERMINATE);
    }

    private CommandFailure indeterminate(CommandFailure refusal) {
        return CommandFailure.indeterminate("an earlier attempt may have been carried out" + named()
                + ". The last one was refused: " + refusal.getMessage());
    }

    private void passOver(URI endpoint, String reason, boolean indeterminate) {
        tried.put(endpoint, reason);
        mayHaveHappened |= indeterminate && request.isWrite();
        if (mayHaveHappened && request.id().isEmpty()) {
            throw CommandFailure.indeterminate("the request may have been carried out. Tried " + reasons());
        }
    }

    private void pause(Instant end) {
        var pause = rest.compareTo(ROUND_PAUSE) < 0 ? ROUND_PAUSE : rest;
        if (Instant.now().plus(pause).isAfter(end)) {
            throw noAnswer();
        }
        Pause.until(
                pause,
                mayHaveHappened
                        ? CommandFailure.indeterminate("interrupted; the request may have been carried out" + named())
                        : CommandFailure.unavailable("interrupted; nothing has happened"));
    }

    static CommandFailure interrupted(URI endpoint) {
        Thread.currentThread().interrupt();
        return CommandFailure.indeterminate("interrupted while waiting for " + endpoint);
    }

    private CommandFailure noAnswer() {
        var time = " within " + Durations.text(timeout);
        return mayHaveHappened
                ? CommandFailure.indeterminate("no answer" + time + ", so the request may have been carried out"
                        + named() + ". Tried " + reasons())
                : CommandFailure.unavailable("no endpoint could carry out the request" + time
                        + ", and nothing has happened. Tried " + reasons());
    }

    private String named() {
        return request.id().map(id -> "; its request id is " + id).orElse("");
    }

    private String reasons() {
        return tried.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining("; "));
    }
}
