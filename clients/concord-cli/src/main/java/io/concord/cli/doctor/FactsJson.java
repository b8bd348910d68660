package io.concord.cli.doctor;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.members.StatusView;
import io.concord.core.doctor.Check;
import io.concord.core.doctor.ExpiringToken;
import io.concord.core.doctor.Finding;
import io.concord.core.doctor.Measure;
import io.concord.core.doctor.MemberFacts;
import io.concord.core.doctor.MemberFacts.Certificate;
import io.concord.core.doctor.MemberFacts.Clocks;
import io.concord.core.doctor.MemberFacts.Condition;
import io.concord.core.doctor.MemberFacts.Disk;
import io.concord.core.doctor.MemberFacts.Peer;
import io.concord.core.doctor.MemberFacts.Sync;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.doctor.Subject;
import io.concord.core.doctor.Verdict;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the facts of a member from its answers to {@code /v1/cluster/status} and {@code /v1/cluster/diagnosis}. */
final class FactsJson {
    /** The report shows these members of the status, so none may be missing. */
    private static final List<String> FIGURES =
            List.of("uptimeMillis", "term", "majority", "reachableVoters", "memoryBytes", "memoryBytesMax");

    record Facts(MemberFacts member, StoreFacts store, Optional<String> openLiberty) {}

    private FactsJson() {}

    /**
     * Combines a member's status and its diagnosis.
     *
     * @param asked when the diagnosis was requested, by this machine's clock
     * @param elapsedMillis from the request to the arrival of the diagnosis
     * @throws CommandFailure if the answers do not have the expected form
     */
    static Facts read(URI endpoint, StatusView status, JsonObject diagnosis, Instant asked, double elapsedMillis) {
        try {
            FIGURES.forEach(name -> number(status.body(), name));
            status.body().getString("version");
            var member = new MemberFacts(
                    Optional.of(endpoint),
                    Clocks.of(asked, elapsedMillis, instant(diagnosis, "receivedAt"), instant(diagnosis, "answeredAt")),
                    status.forChecks(),
                    condition(diagnosis),
                    diagnosis.getJsonArray("peers").getValuesAs(FactsJson::peer));
            return new Facts(
                    member,
                    diagnosis.containsKey("store") ? store(diagnosis.getJsonObject("store")) : StoreFacts.NONE,
                    text(diagnosis, "openLiberty"));
        } catch (NullPointerException | ClassCastException | IllegalArgumentException | DateTimeException e) {
            throw CommandFailure.local(endpoint + " did not answer in the format of this Concord version", e);
        }
    }

    private static Condition condition(JsonObject body) {
        return new Condition(
                body.getString("java"),
                instant(body, "answeredAt"),
                text(body, "failure"),
                text(body, "alarm"),
                millis(body, "electionTimeoutMillis"),
                millis(body, "clockSkewMillis"),
                disk(body.getJsonObject("disk")),
                Optional.ofNullable(body.getJsonObject("sync")).map(FactsJson::sync),
                body.getJsonArray("certificates").getValuesAs(FactsJson::certificate),
                texts(body, "gaps"),
                texts(body, "lostAids"),
                Optional.ofNullable(body.getJsonNumber("providerKeysReadAt"))
                        .map(millis -> Instant.ofEpochMilli(millis.longValue())),
                body.containsKey("expiringTokens")
                        ? body.getJsonArray("expiringTokens").getValuesAs(FactsJson::token)
                        : List.of());
    }

    private static StoreFacts store(JsonObject body) {
        return new StoreFacts(
                number(body, "evictableBytes"), body.getJsonArray("namespaces").getValuesAs(FactsJson::namespace));
    }

    private static Finding namespace(JsonObject body) {
        return new Finding(
                Check.NAMESPACE,
                Subject.of(body.getString("subject")),
                Verdict.valueOf(body.getString("result").toUpperCase(Locale.ROOT)),
                Measure.words(body.getString("measured")),
                body.getString("advice", ""));
    }

    private static Disk disk(JsonObject body) {
        return new Disk(number(body, "freeBytes"), number(body, "totalBytes"), number(body, "logBytes"));
    }

    private static Sync sync(JsonObject body) {
        return new Sync(
                number(body, "count"),
                millis(body, "overMillis"),
                body.getJsonNumber("p50Millis").doubleValue(),
                body.getJsonNumber("p99Millis").doubleValue(),
                body.getJsonNumber("maxMillis").doubleValue());
    }

    private static Certificate certificate(JsonObject body) {
        return new Certificate(body.getString("port"), text(body, "endsAt").map(Instant::parse));
    }

    private static ExpiringToken token(JsonObject body) {
        return new ExpiringToken(
                body.getString("application"), body.getString("id"), Instant.parse(body.getString("endsAt")));
    }

    private static Peer peer(JsonObject body) {
        return new Peer(
                body.getString("id"),
                body.getString("address"),
                text(body, "port"),
                Optional.ofNullable(body.getJsonNumber("roundTripMillis")).map(JsonNumber::doubleValue),
                Optional.ofNullable(body.getJsonNumber("clockOffsetMillis")).map(JsonNumber::longValue));
    }

    private static Optional<String> text(JsonObject body, String name) {
        return Optional.ofNullable(body.getString(name, null));
    }

    private static List<String> texts(JsonObject body, String name) {
        return body.containsKey(name) ? body.getJsonArray(name).getValuesAs(JsonString::getString) : List.of();
    }

    private static long number(JsonObject body, String name) {
        return body.getJsonNumber(name).longValue();
    }

    private static Duration millis(JsonObject body, String name) {
        return Duration.ofMillis(number(body, name));
    }

    private static Instant instant(JsonObject body, String name) {
        return Instant.ofEpochMilli(number(body, name));
    }
}
