package io.concord.cli.members;

import io.concord.core.doctor.Check;
import io.concord.core.doctor.Fault;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of an upgrade, as the nodes of the cluster report it.
 *
 * @param leader empty if there is none
 * @param formatLevel of the cluster
 * @param members as the leader sees them; without a leader, as the first node that answered sees them
 * @param problems reasons not to stop a member now; empty if one can be stopped
 */
record UpgradeReport(Optional<String> leader, int formatLevel, List<Member> members, List<String> problems) {
    /**
     * Combines the status of all nodes.
     *
     * @param views the status of each node that answered; at least one
     * @param silent why the other nodes did not answer
     */
    static UpgradeReport of(List<StatusView> views, List<String> silent) {
        var seen = views.stream().filter(StatusView::leads).findFirst().orElse(views.get(0));
        var members = seen.members();
        var problems = new ArrayList<>(silent);
        // Full memory is no reason to wait, because its remedy is to restart one member after the other.
        StatusView.health(views).faults().stream()
                .filter(fault -> fault.check() != Check.MEMORY)
                .map(Fault::describe)
                .distinct()
                .forEach(problems::add);
        long left = members.stream()
                        .filter(member -> member.voter() && member.reachable())
                        .count()
                - 1;
        long needed = seen.body().getInt("majority");
        if (left < needed) {
            problems.add("without one member, too few voters would be left: " + Math.max(0, left) + " reachable, "
                    + needed + " needed for a majority");
        }
        return new UpgradeReport(seen.leader(), seen.body().getInt("formatLevel", 1), members, List.copyOf(problems));
    }

    boolean mayBegin() {
        return problems.isEmpty();
    }

    /** Returns the highest level of formats that any member can read. */
    int formatLevelMax() {
        return members.stream()
                .flatMap(member -> member.formatLevel().stream())
                .mapToInt(Integer::intValue)
                .max()
                .orElse(formatLevel);
    }

    /** Returns whether a member runs an older release than another member. */
    boolean isBehind(Member member) {
        return members.stream().anyMatch(member::isOlderThan);
    }

    List<String> behind() {
        return members.stream().filter(this::isBehind).map(Member::id).toList();
    }

    /** Returns whether all members run the new release and the cluster does not use its formats yet. */
    boolean mayFinish() {
        return behind().isEmpty() && members.stream().allMatch(Member::reachable) && formatLevelMax() > formatLevel;
    }

    /** Returns what to do next, in words. */
    String advice() {
        if (!mayBegin()) {
            return "do not stop a member now";
        }
        if (!behind().isEmpty()) {
            return "you can stop a member now. Still on an older release: " + String.join(", ", behind());
        }
        return mayFinish()
                ? "every member can read formats of level " + formatLevelMax()
                        + ". Run 'concord upgrade finish' to use them; afterwards no older release can join"
                : "you can stop a member now. All members run the same release";
    }

    JsonObject json() {
        var list = Json.createArrayBuilder();
        for (var member : members) {
            var object = Json.createObjectBuilder()
                    .add("id", member.id())
                    .add("role", member.role())
                    .add("voter", member.voter())
                    .add("reachable", member.reachable())
                    .add("behind", isBehind(member));
            member.version().ifPresent(version -> object.add("version", version));
            member.formatLevel().ifPresent(level -> object.add("formatLevelMax", level));
            member.lagEntries().ifPresent(lag -> object.add("lagEntries", lag));
            list.add(object);
        }
        var report = Json.createObjectBuilder()
                .add("mayBegin", mayBegin())
                .add("mayFinish", mayFinish())
                .add("formatLevel", formatLevel)
                .add("formatLevelMax", formatLevelMax())
                .add("problems", Json.createArrayBuilder(problems))
                .add("members", list);
        leader.ifPresent(id -> report.add("leader", id));
        return report.build();
    }
}
