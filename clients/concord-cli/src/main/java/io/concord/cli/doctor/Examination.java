package io.concord.cli.doctor;

import io.concord.cli.members.Member;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answers of all members.
 *
 * @param members those that answered, each once, ordered by id
 * @param silent the endpoints that gave no usable answer
 */
record Examination(List<MemberFacts> members, List<Silent> silent) {
    /**
     * An endpoint that gave no usable answer.
     *
     * @param exitCode one of {@link io.concord.cli.console.ExitCodes}
     */
    record Silent(URI endpoint, int exitCode, String reason) {}

    Examination {
        members = List.copyOf(members);
        silent = List.copyOf(silent);
    }

    /** Returns the ids of members that did not answer but are known to others, in order. */
    Set<String> unheard() {
        var ids = members.stream()
                .flatMap(member -> member.clusterView().members().stream())
                .map(Member::id)
                .collect(Collectors.toCollection(TreeSet::new));
        members.forEach(member -> ids.remove(member.id()));
        return ids;
    }

    /** Returns the findings of all checks, ordered by {@link Check}. */
    List<Finding> findings() {
        return Stream.of(
                        AnswerCheck.of(this),
                        ClusterChecks.of(this),
                        PeerChecks.of(this),
                        ClockCheck.of(this),
                        members.stream().flatMap(ConditionChecks::of))
                .flatMap(findings -> findings)
                .sorted(Comparator.comparing(Finding::check))
                .toList();
    }
}
