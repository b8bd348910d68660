package io.concord.core.doctor;

import java.util.stream.Stream;

/** Checks the connections between the members. */
final class PeerChecks {
    private PeerChecks() {}

    static Stream<Finding> of(Examination examination) {
        return examination.members().stream()
                .flatMap(member -> member.peers().stream()
                        .flatMap(peer -> Stream.concat(Stream.of(port(member, peer)), roundTrip(member, peer))));
    }

    private static Finding port(MemberFacts member, MemberFacts.Peer peer) {
        var way = Subject.way(member.id(), peer.id());
        var at = peer.address().isEmpty() ? "" : " " + peer.address();
        if (peer.roundTripMillis().isPresent()) {
            return Finding.ok(Check.PORT, way, Measure.words("open" + at));
        }
        var port = peer.port().orElse("");
        return Finding.problem(
                Check.PORT, way, Measure.words(measured(port) + at), "member " + peer.id() + ": " + advice(port));
    }

    private static String measured(String port) {
        return switch (port) {
            case "refused" -> "nothing listens at";
            case "silent" -> "no answer at all from";
            case "open" -> "open, but the member does not answer at";
            case "unknown-host" -> "unknown name";
            default -> "no answer";
        };
    }

    private static String advice(String port) {
        return switch (port) {
            case "refused" ->
                "its process is down: start it; its log says why it stopped ('journalctl -u concord', 'kubectl logs POD')";
            case "silent" ->
                "its machine is down, or something between drops packets to the cluster"
                        + " port. Check the machine, then firewall and NetworkPolicy";
            case "open" ->
                "it hangs, its certificate is not trusted, or it belongs to another cluster. Look for TLS"
                        + " errors in the logs of both members; if it hangs, run 'jcmd PID Thread.print'";
            case "unknown-host" ->
                "the member that asked cannot resolve its host name in concord.cluster.members: repair DNS";
            default ->
                "the member that asked has no address for it. Look at the log of that member, and give all"
                        + " members the same concord.cluster.members at their next start";
        };
    }

    private static Stream<Finding> roundTrip(MemberFacts member, MemberFacts.Peer peer) {
        double timeoutMillis = member.condition().electionTimeout().toMillis();
        return peer.roundTripMillis().stream()
                .map(
                        millis -> new Finding(
                                Check.ROUND_TRIP,
                                Subject.way(member.id(), peer.id()),
                                Verdict.above(
                                        millis,
                                        timeoutMillis * Thresholds.ROUND_TRIP_SHARE_WARNING,
                                        timeoutMillis * Thresholds.ROUND_TRIP_SHARE_PROBLEM),
                                Measure.millis(millis),
                                "every write waits for these messages, and slow ones cause elections. Test the network with 'ping'."
                                        + " If it cannot be faster, raise concord.raft.election-timeout-millis on all members"));
    }
}
