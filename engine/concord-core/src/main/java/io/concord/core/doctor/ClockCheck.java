package io.concord.core.doctor;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the clock of each member and of this machine with the median clock of the members. This machine is not the reference,
 * because its own clock may be wrong.
 */
final class ClockCheck {
    /** How far a clock is ahead of this machine's, and the maximum error of that; both in milliseconds. */
    private record Offset(double millis, double error) {}

    private ClockCheck() {}

    static Stream<Finding> of(Examination examination) {
        var offsets = offsets(examination.members());
        var middle = median(offsets);
        double skewMillis = examination.members().stream()
                .map(member -> member.condition().clockSkew())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .toMillis();
        return offsets.entrySet().stream().map(one -> member(one.getKey(), one.getValue(), middle, skewMillis));
    }

    private static Offset median(Map<String, Offset> offsets) {
        var sorted = offsets.values().stream()
                .sorted(Comparator.comparingDouble(Offset::millis))
                .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }

    /** Returns the offset by member id, also for members that did not answer but that another member has reached. */
    private static Map<String, Offset> offsets(List<MemberFacts> members) {
        var offsets = new TreeMap<String, Offset>();
        for (var member : members) {
            var clocks = member.clocks();
            for (var peer : member.peers()) {
                peer.clockOffsetMillis()
                        .ifPresent(ahead -> offsets.putIfAbsent(
                                peer.id(),
                                new Offset(
                                        clocks.offsetMillis() + ahead,
                                        clocks.errorMillis()
                                                + peer.roundTripMillis().orElse(0.0) / 2)));
            }
        }
        members.forEach(member -> offsets.put(
                member.id(),
                new Offset(member.clocks().offsetMillis(), member.clocks().errorMillis())));
        return offsets;
    }

    private static Finding member(String id, Offset offset, Offset middle, double skewMillis) {
        double ahead = offset.millis() - middle.millis();
        double sure = Math.abs(ahead) - offset.error() - middle.error();
        return new Finding(
                Check.CLOCK,
                Subject.of(id),
                Verdict.above(
                        sure, Thresholds.CLOCK_MILLIS_WARNING, Math.max(Thresholds.CLOCK_MILLIS_WARNING, skewMillis)),
                Measure.millis(ahead).and(" from the members' median"),
                "synchronize its clock with NTP ('chronyc tracking' or 'timedatectl' shows the state). Beyond"
                        + " concord.auth.clock-skew-seconds it refuses valid tokens. Expiry of entries does not depend on it");
    }

    static Finding here(Examination examination) {
        var middle = median(offsets(examination.members()));
        return new Finding(
                Check.CLOCK,
                Subject.HERE,
                Verdict.above(
                        Math.abs(middle.millis()) - middle.error(), Thresholds.CLOCK_MILLIS_WARNING, Double.MAX_VALUE),
                Measure.millis(-middle.millis()).and(" from the members' median"),
                "the clock of this machine differs from those of the members: synchronize it with NTP");
    }
}
