package io.concord.core.doctor;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report of one member about itself and the others.
 *
 * @param endpoint the address that was asked; empty if another member asked
 * @param clocks its round-trip time and the offset of its clock
 * @param clusterView its view of the cluster
 * @param condition the state of its machine and process
 * @param peers the other members, as it has just tried to reach them
 */
public record MemberFacts(
        Optional<URI> endpoint, Clocks clocks, ClusterView clusterView, Condition condition, List<Peer> peers) {
    public String id() {
        return clusterView.id();
    }

    public boolean isLeader() {
        return clusterView.leads();
    }

    /**
     * The offset of a member's clock, calculated from one request and its answer as NTP does.
     *
     * @param roundTripMillis time on the network, without the time that the member needed for the answer
     * @param offsetMillis how far the member's clock is ahead of this machine's
     * @param errorMillis maximum error of the offset: half the round trip
     */
    public record Clocks(double roundTripMillis, double offsetMillis, double errorMillis) {
        /**
         * Calculates the offset from the times of one request.
         *
         * @param asked when the request was sent, by this machine's clock
         * @param elapsedMillis from the request to the arrival of the answer
         * @param received when the request arrived, by the member's clock
         * @param answered when the answer was ready, by the member's clock
         */
        public static Clocks of(Instant asked, double elapsedMillis, Instant received, Instant answered) {
            double thought = answered.toEpochMilli() - received.toEpochMilli();
            // The difference is negative if the member's clock was set forward in the meantime.
            double roundTrip = Math.max(0, elapsedMillis - thought);
            double offset = received.toEpochMilli() - (asked.toEpochMilli() + roundTrip / 2);
            return new Clocks(roundTrip, offset, roundTrip / 2);
        }
    }

    /**
     * The member's view of the cluster.
     *
     * @param address of its cluster port; empty if unknown
     * @param faults those of {@link NodeChecks} that it knows, also of other members
     */
    public record ClusterView(
            String id,
            String version,
            Duration uptime,
            Optional<String> leader,
            long term,
            long majority,
            long reachableVoters,
            long memoryBytes,
            long memoryBytesMax,
            List<Member> members,
            Optional<String> clusterId,
            String address,
            List<Fault> faults) {

        Optional<Member> member(String memberId) {
            return members.stream().filter(one -> one.id().equals(memberId)).findAny();
        }

        boolean leads() {
            return leader.equals(Optional.of(id));
        }

        /**
         * Returns the number of voters. Unreachable members count, because only voters are listed while they are unreachable; a
         * voter that lost its disk has {@code voter == false}.
         */
        long voters() {
            return members.stream()
                    .filter(member -> member.voter() || member.awaitsVote() || !member.reachable())
                    .count();
        }
    }

    /**
     * A member in a {@link ClusterView}. Unknown values are empty.
     *
     * @param voter false also for a voter that lost its disk
     * @param awaitsVote whether it is known as a voter that lost its disk
     * @param lagEntries committed entries that the member has not applied
     */
    public record Member(
            String id,
            boolean voter,
            boolean awaitsVote,
            boolean reachable,
            Optional<Long> lagEntries,
            Optional<String> version) {
        /** Returns the end of a message that names the members whose votes are lacking; an empty string if there are none. */
        public static String absentees(List<Member> members) {
            return named("missing", members.stream().filter(one -> !one.reachable))
                    + named("without a vote", members.stream().filter(one -> one.reachable && !one.voter));
        }

        private static String named(String label, Stream<Member> members) {
            var ids = members.map(Member::id).toList();
            return ids.isEmpty() ? "" : "; " + label + ": " + String.join(", ", ids);
        }
    }

    /**
     * The state of its machine and process.
     *
     * @param now the time of its clock
     * @param failure why it has stopped itself; empty if it has not
     * @param alarm what an operator must look at; empty if there is nothing
     * @param gaps one sentence for each protection that its hosting server lacks, with the line to add
     * @param lostAids one sentence for each aid that does not work in its version of Open Liberty
     * @param providerKeysReadAt when it last read the identity provider's keys; the epoch if it never did, empty if it reports none
     */
    public record Condition(
            String java,
            Instant now,
            Optional<String> failure,
            Optional<String> alarm,
            Duration electionTimeout,
            Duration clockSkew,
            Disk disk,
            Optional<Sync> sync,
            List<Certificate> certificates,
            List<String> gaps,
            List<String> lostAids,
            Optional<Instant> providerKeysReadAt,
            List<ExpiringToken> expiringTokens) {}

    /** The disk of the data directory, in bytes; -1 if the system does not report a size. */
    public record Disk(long freeBytes, long totalBytes, long logBytes) {}

    /** Durations of the latest syncs of the log. The oldest of them was {@code over} ago. */
    public record Sync(long count, Duration over, double p50Millis, double p99Millis, double maxMillis) {}

    /** The certificate of a port. {@code end} is empty if the member cannot read it. */
    public record Certificate(String port, Optional<Instant> end) {}

    /** Another member. {@code roundTripMillis} is empty if it did not answer; {@code port} is empty if its address is unknown. */
    public record Peer(
            String id,
            String address,
            Optional<String> port,
            Optional<Double> roundTripMillis,
            Optional<Long> clockOffsetMillis) {}
}
