package io.concord.core.doctor;

import io.concord.core.doctor.MemberFacts.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the leader, the majority, votes, lag and versions. */
final class ClusterChecks {
    private static final String NO_LEADER = "no leader";

    private ClusterChecks() {}

    static Stream<Finding> of(Examination examination) {
        return Stream.of(
                        Stream.of(leader(examination.members())),
                        examination.members().stream().map(ClusterChecks::quorum),
                        votes(examination.members()),
                        examination.members().stream().flatMap(ClusterChecks::lag),
                        Stream.of(versions(examination.members())))
                .flatMap(findings -> findings);
    }

    private static Finding leader(List<MemberFacts> members) {
        var byLeader = members.stream().collect(Collectors.groupingBy(ClusterChecks::leader, TreeMap::new, names()));
        if (byLeader.size() > 1) {
            return Finding.problem(
                    Check.LEADER,
                    Subject.CLUSTER,
                    Measure.words(each(byLeader)),
                    "run 'concord doctor' again: during an election, members can disagree for a"
                            + " second or two. If they still do, they cannot reach each other");
        }
        var leader = byLeader.firstKey();
        return leader.equals(NO_LEADER)
                ? Finding.problem(
                        Check.LEADER,
                        Subject.CLUSTER,
                        Measure.words(NO_LEADER),
                        "reads and writes wait for a leader. Start the members that are down, or repair"
                                + " the network between the cluster ports; do not restart members that are"
                                + " up. If a majority of the disks is lost, run 'concord backup restore'")
                : Finding.ok(Check.LEADER, Subject.CLUSTER, Measure.words(leader));
    }

    private static String leader(MemberFacts member) {
        var clusterView = member.clusterView();
        return clusterView
                .leader()
                .map(id -> id + " in term " + clusterView.term())
                .orElse(NO_LEADER);
    }

    private static Finding quorum(MemberFacts member) {
        var clusterView = member.clusterView();
        long reached = clusterView.reachableVoters();
        var verdict = reached < clusterView.majority()
                ? Verdict.PROBLEM
                : reached < clusterView.voters() ? Verdict.WARNING : Verdict.OK;
        return new Finding(
                Check.QUORUM,
                Subject.of(member.id()),
                verdict,
                new Measure(
                        OptionalDouble.of((double) reached),
                        "voters",
                        reached + " of " + clusterView.voters() + " voters reached, " + clusterView.majority()
                                + " needed"),
                verdict == Verdict.PROBLEM
                        ? "without a majority it cannot commit anything. Start the members that it"
                                + " does not reach, or repair the network between the cluster ports"
                        : (reached == clusterView.majority()
                                        ? "one more failure stops writes, so do no maintenance now; "
                                        : "")
                                + "start the missing member. If it lost its disk, start it with an empty data"
                                + " directory, and wait until it has its vote back");
    }

    /** Checks the vote of each reachable member, by its own report or, if it did not answer, by that of another member. */
    private static Stream<Finding> votes(List<MemberFacts> members) {
        var seen = new LinkedHashMap<String, Member>();
        members.forEach(member -> member.clusterView().members().forEach(one -> seen.putIfAbsent(one.id(), one)));
        members.forEach(member -> member.clusterView().members().stream()
                .filter(one -> one.id().equals(member.id()))
                .forEach(own -> seen.put(own.id(), own)));
        return seen.values().stream()
                .filter(Member::reachable)
                .map(one -> awaitsVote(one, members) ? awaitedVote(one) : vote(one));
    }

    /** A member of an older release reports only that it has no vote. The other members know why. */
    private static boolean awaitsVote(Member member, List<MemberFacts> members) {
        return member.voter()
                ? member.awaitsVote()
                : members.stream()
                        .flatMap(other -> other.clusterView().members().stream())
                        .filter(Member::awaitsVote)
                        .anyMatch(one -> one.id().equals(member.id()));
    }

    private static Finding awaitedVote(Member member) {
        return Finding.problem(
                Check.VOTE,
                Subject.of(member.id()),
                Measure.words("does not have its vote back yet"),
                "stop no other member now. A member with a new disk gets its vote when it has caught up. If the leader runs"
                        + " an older release or has concord.cluster.auto-replace=false, run 'concord member replace "
                        + member.id() + "'");
    }

    private static Finding vote(Member member) {
        return member.voter()
                ? Finding.ok(Check.VOTE, Subject.of(member.id()), Measure.words("is a voter"))
                : Finding.warning(
                        Check.VOTE,
                        Subject.of(member.id()),
                        Measure.words("has no vote"),
                        "to make it a voter, run 'concord member add " + member.id()
                                + "'. Otherwise stop it; if it is a voter that lost its disk, first run 'concord member remove "
                                + member.id() + "'");
    }

    /** Checks how far the member is behind. This is unknown while there is no leader, which the leader check reports. */
    private static Stream<Finding> lag(MemberFacts member) {
        return member.clusterView().members().stream()
                .filter(one -> one.id().equals(member.id()))
                .flatMap(own -> own.lagEntries().stream())
                .map(lag -> new Finding(
                        Check.LAG,
                        Subject.of(member.id()),
                        Verdict.above(lag, Thresholds.LAG_ENTRIES_WARNING, Thresholds.LAG_ENTRIES_PROBLEM),
                        Measure.entries(lag),
                        "after a restart, a member catches up by itself; watch it with 'concord members'. If"
                                + " the lag grows, its disk or processor is slower than those of the others"));
    }

    /** Checks that all members run the same version, also members that did not answer but that others can reach. */
    private static Finding versions(List<MemberFacts> members) {
        var ids = new TreeMap<String, String>();
        members.forEach(member -> member.clusterView().members().stream()
                .filter(Member::reachable)
                .forEach(one -> one.version().ifPresent(version -> ids.putIfAbsent(one.id(), version))));
        members.forEach(member -> ids.put(member.id(), member.clusterView().version()));
        var versions = ids.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, TreeMap::new, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        var java = members.stream()
                .collect(Collectors.groupingBy(member -> member.condition().java(), TreeMap::new, names()));
        return new Finding(
                Check.VERSION,
                Subject.CLUSTER,
                versions.size() > 1 ? Verdict.WARNING : Verdict.OK,
                Measure.words(each(versions) + "; Java " + each(java)),
                "finish the upgrade: one member after the other, each ready again before"
                        + " the next. 'concord members' shows the version of each member");
    }

    private static Collector<MemberFacts, ?, List<String>> names() {
        return Collectors.mapping(MemberFacts::id, Collectors.toList());
    }

    private static String each(Map<String, List<String>> byLeader) {
        return byLeader.size() == 1
                ? byLeader.keySet().iterator().next()
                : byLeader.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + String.join(", ", entry.getValue()) + ")")
                        .collect(Collectors.joining(", "));
    }
}
