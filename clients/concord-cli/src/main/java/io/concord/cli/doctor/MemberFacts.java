package io.concord.cli.doctor;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.members.Member;
import io.concord.cli.members.StatusView;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The report of one member about itself and the others.
 *
 * @param endpoint the address that was asked
 * @param clocks its round-trip time and the offset of its clock
 * @param clusterView its view of the cluster
 * @param condition the state of its machine and process
 * @param peers the other members, as it has just tried to reach them
 */
record MemberFacts(URI endpoint, Clocks clocks, ClusterView clusterView, Condition condition, List<Peer> peers) {
    /**
     * Combines a member's status and its diagnosis.
     *
     * @param asked when the diagnosis was requested, by this machine's clock
     * @param elapsedMillis from the request to the arrival of the diagnosis
     * @throws CommandFailure if the answers do not have the expected form
     */
    static MemberFacts of(URI endpoint, StatusView status, JsonObject diagnosis, Instant asked, double elapsedMillis) {
        try {
            return new MemberFacts(
                    endpoint,
                    Clocks.of(asked, elapsedMillis, instant(diagnosis, "receivedAt"), instant(diagnosis, "answeredAt")),
                    ClusterView.of(status),
                    Condition.of(diagnosis),
                    diagnosis.getJsonArray("peers").getValuesAs(Peer::of));
        } catch (NullPointerException | ClassCastException | DateTimeException e) {
            throw CommandFailure.local(endpoint + " did not answer in the format of this Concord version", e);
        }
    }

    String id() {
        return clusterView.id();
    }

    /**
     * The offset of a member's clock, calculated from one request and its answer as NTP does.
     *
     * @param roundTripMillis time on the network, without the time that the member needed for the answer
     * @param offsetMillis how far the member's clock is ahead of this machine's
     * @param errorMillis maximum error of the offset: half the round trip
     */
    record Clocks(double roundTripMillis, double offsetMillis, double errorMillis) {
        /**
         * Calculates the offset from the times of one request.
         *
         * @param asked when the request was sent, by this machine's clock
         * @param elapsedMillis from the request to the arrival of the answer
         * @param received when the request arrived, by the member's clock
         * @param answered when the answer was ready, by the member's clock
         */
        static Clocks of(Instant asked, double elapsedMillis, Instant received, Instant answered) {
            double thought = answered.toEpochMilli() - received.toEpochMilli();
            // The difference is negative if the member's clock was set forward in the meantime.
            double roundTrip = Math.max(0, elapsedMillis - thought);
            double offset = received.toEpochMilli() - (asked.toEpochMilli() + roundTrip / 2);
            return new Clocks(roundTrip, offset, roundTrip / 2);
        }
    }

    /** The member's view of the cluster, from {@code /v1/cluster/status}. */
    record ClusterView(
            String id,
            String version,
            Duration uptime,
            Optional<String> leader,
            long term,
            long majority,
            long reachableVoters,
            long memoryBytes,
            long memoryBytesMax,
            List<Member> members) {
        private static ClusterView of(StatusView status) {
            var body = status.body();
            return new ClusterView(
                    status.node(),
                    body.getString("version"),
                    millis(body, "uptimeMillis"),
                    status.leader(),
                    number(body, "term"),
                    number(body, "majority"),
                    number(body, "reachableVoters"),
                    number(body, "memoryBytes"),
                    number(body, "memoryBytesMax"),
                    status.members());
        }

        /**
         * Returns the number of voters. Unreachable members count, because only voters are listed while they are unreachable; a
         * voter that lost its disk has {@code voter == false}.
         */
        long voters() {
            return members.stream()
                    .filter(member -> member.voter() || !member.reachable())
                    .count();
        }
    }

    /**
     * The state of its machine and process, from {@code /v1/cluster/diagnosis}.
     *
     * @param now the time of its clock
     * @param failure why it has stopped itself; empty if it has not
     * @param alarm what an operator must look at; empty if there is nothing
     */
    record Condition(
            String java,
            Instant now,
            Optional<String> failure,
            Optional<String> alarm,
            Duration electionTimeout,
            Duration clockSkew,
            Disk disk,
            Optional<Sync> sync,
            List<Certificate> certificates) {
        private static Condition of(JsonObject body) {
            return new Condition(
                    body.getString("java"),
                    instant(body, "answeredAt"),
                    text(body, "failure"),
                    text(body, "alarm"),
                    millis(body, "electionTimeoutMillis"),
                    millis(body, "clockSkewMillis"),
                    Disk.of(body.getJsonObject("disk")),
                    Optional.ofNullable(body.getJsonObject("sync")).map(Sync::of),
                    body.getJsonArray("certificates").getValuesAs(Certificate::of));
        }
    }

    /** The disk of the data directory, in bytes; -1 if the system does not report a size. */
    record Disk(long freeBytes, long totalBytes, long logBytes) {
        private static Disk of(JsonObject body) {
            return new Disk(number(body, "freeBytes"), number(body, "totalBytes"), number(body, "logBytes"));
        }
    }

    /** Durations of the latest syncs of the log. The oldest of them was {@code over} ago. */
    record Sync(long count, Duration over, double p50Millis, double p99Millis, double maxMillis) {
        private static Sync of(JsonObject body) {
            return new Sync(
                    number(body, "count"),
                    millis(body, "overMillis"),
                    body.getJsonNumber("p50Millis").doubleValue(),
                    body.getJsonNumber("p99Millis").doubleValue(),
                    body.getJsonNumber("maxMillis").doubleValue());
        }
    }

    /** The certificate of a port. {@code end} is empty if the member cannot read it. */
    record Certificate(String port, Optional<Instant> end) {
        private static Certificate of(JsonObject body) {
            return new Certificate(body.getString("port"), text(body, "endsAt").map(Instant::parse));
        }
    }

    /** Another member. {@code roundTripMillis} is empty if it did not answer; {@code port} is empty if its address is unknown. */
    record Peer(
            String id,
            String address,
            Optional<String> port,
            Optional<Double> roundTripMillis,
            Optional<Long> clockOffsetMillis) {
        private static Peer of(JsonObject body) {
            return new Peer(
                    body.getString("id"),
                    body.getString("address"),
                    text(body, "port"),
                    Optional.ofNullable(body.getJsonNumber("roundTripMillis")).map(JsonNumber::doubleValue),
                    Optional.ofNullable(body.getJsonNumber("clockOffsetMillis")).map(JsonNumber::longValue));
        }
    }

    private static Optional<String> text(JsonObject body, String name) {
        return Optional.ofNullable(body.getString(name, null));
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
