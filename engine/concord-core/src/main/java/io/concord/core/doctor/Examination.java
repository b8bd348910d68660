package io.concord.core.doctor;

import io.concord.core.doctor.MemberFacts.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts of the members that answered.
 *
 * @param members at least one; each process once, ordered by id
 */
public record Examination(List<MemberFacts> members, StoreFacts store) {
    public Examination {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("an examination needs the facts of at least one member");
        }
    }

    /** Returns the ids of members that did not answer but are known to others, in order. */
    public Set<String> unheard() {
        var ids = members.stream()
                .flatMap(member -> member.clusterView().members().stream())
                .map(Member::id)
                .collect(Collectors.toCollection(TreeSet::new));
        members.forEach(member -> ids.remove(member.id()));
        return ids;
    }

    /** Checks the clock of the machine that asked the members. A member that asks needs no such check. */
    public Finding clockHere() {
        return ClockCheck.here(this);
    }

    /**
     * Returns the findings of all checks, ordered by {@link Check}.
     *
     * @param more findings that only the caller can have, such as why a member did not answer
     */
    public List<Finding> findings(List<Finding> more) {
        return Stream.of(
                        members.stream().map(Examination::answer),
                        health(),
                        Stream.of(ClusterChecks.versions(members)),
                        PeerChecks.of(this),
                        ClockCheck.of(this),
                        members.stream().flatMap(member -> ConditionChecks.of(member, store)),
                        store.namespaces().stream(),
                        TokenChecks.of(this),
                        more.stream())
                .flatMap(findings -> findings)
                .sorted(Comparator.comparing(Finding::check))
                .toList();
    }

    /** {@link ConditionChecks} reports the state of each member that has answered, with more advice. */
    private Stream<Finding> health() {
        return new Health(members.stream().map(MemberFacts::clusterView).toList())
                .findings()
                .filter(finding -> finding.check() != Check.STATE
                        || unheard().contains(finding.subject().name()));
    }

    private static Finding answer(MemberFacts member) {
        double millis = member.clocks().roundTripMillis();
        return new Finding(
                Check.ANSWER,
                Subject.of(member.id()),
                Verdict.above(millis, Thresholds.ANSWER_MILLIS_WARNING, Double.MAX_VALUE),
                Measure.millis(millis)
                        .and(", up " + Measure.time(member.clusterView().uptime())),
                "check the load and the heap of "
                        + member.endpoint().map(Object::toString).orElse(member.id())
                        + ", and the network between here and there; run 'concord doctor' on another machine to tell them apart");
    }
}
