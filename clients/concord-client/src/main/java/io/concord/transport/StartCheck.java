package io.concord.transport;

import io.concord.spi.NoClusterException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Asks all endpoints at once whether a cluster exists. An operation would retry until its timeout. Only failed connections and
 * refusals count against the cluster. If a member answers, or is only slow, other instances may have values, so evictions must wait.
 */
record StartCheck(List<URI> endpoints, Liveness liveness, Duration connectTimeout) {
    /** Waits for three connect timeouts at most. */
    Optional<NoClusterException> run() {
        var answers = new LinkedHashMap<URI, CompletableFuture<Answer>>();
        endpoints.forEach(endpoint -> answers.computeIfAbsent(endpoint, this::ask));
        var served = new CompletableFuture<Boolean>();
        var all = answers.values().stream()
                .map(asked -> asked.thenApply(answer -> answer.isServing() && served.complete(true)));
        CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).thenRun(() -> served.complete(false));
        return served.join() ? Optional.empty() : explain(answers);
    }

    /** Tries twice, because the first connection of a JVM can spend its time on loading classes. */
    private CompletableFuture<Answer> ask(URI endpoint) {
        long millis = 3 * connectTimeout.toMillis();
        return liveness.probe(endpoint)
                .thenCompose(first ->
                        isUnreached(first) ? liveness.probe(endpoint) : CompletableFuture.completedFuture(first))
                .completeOnTimeout(
                        new Answer.NotServed("no answer within " + millis + " ms", true),
                        millis,
                        TimeUnit.MILLISECONDS);
    }

    private Optional<NoClusterException> explain(Map<URI, CompletableFuture<Answer>> answers) {
        var reasons = answers.entrySet().stream()
                .map(one -> one.getKey() + ": " + reason(one.getValue().join()))
                .collect(Collectors.joining("; ", "(", ")"))
                .replaceAll("\\p{Cntrl}", " ");
        if (answers.values().stream().anyMatch(answer -> answer.join().refusesToken())) {
            liveness.skipTokenWarning();
            return Optional.of(new NoClusterException("The application runs uncached until Concord accepts its token "
                    + reasons + ". Set CONCORD_TOKEN or concord.client.token-file;"
                    + " for a local server, 'bin/concord dev env' prints the token."));
        }
        if (!answers.values().stream().allMatch(answer -> isUnreached(answer.join()))) {
            // This JVM may be slow while it starts, or a proxy may refuse only the probe.
            return Optional.empty();
        }
        return Optional.of(new NoClusterException("The application runs uncached until Concord answers " + reasons
                + ". To start a server, run 'bin/concord dev --embedded' in a checkout of Concord;"
                + " 'bin/concord dev env' prints its address and token for the application."));
    }

    private static boolean isUnreached(Answer answer) {
        return answer instanceof Answer.NotServed failed && !failed.isServing() && !failed.maybeCarriedOut();
    }

    private static String reason(Answer answer) {
        return answer instanceof Answer.Refused refused
                ? refused.detail().replace(MissingToken.ADVICE, "")
                : ((Answer.NotServed) answer).reason();
    }
}
