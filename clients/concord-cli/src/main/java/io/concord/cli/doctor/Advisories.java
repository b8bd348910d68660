package io.concord.cli.doctor;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Notes about members whose Open Liberty has known vulnerabilities. A note is no finding, so it changes no exit code. */
final class Advisories {
    /** The first version without the vulnerabilities in {@code SECURITY.md}. */
    static final String MENDED = "26.0.0.11";

    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}(\\.\\d{1,9}){3}");

    private Advisories() {}

    /** Returns one note for each affected version. */
    static List<String> notes(Collection<FactsJson.Facts> members) {
        var affected = new TreeMap<String, TreeSet<String>>();
        for (var facts : members) {
            facts.openLiberty()
                    .filter(Advisories::isAffected)
                    .ifPresent(version -> affected.computeIfAbsent(version, first -> new TreeSet<>())
                            .add(facts.member().clusterView().id()));
        }
        return affected.entrySet().stream()
                .map(each -> "Open Liberty " + each.getKey() + " of " + String.join(", ", each.getValue())
                        + " has known vulnerabilities. Use " + MENDED
                        + " or newer; Concord's SECURITY.md lists them, and says what to do until then")
                .toList();
    }

    private static boolean isAffected(String version) {
        var known = NUMBERS.matcher(version);
        return known.lookingAt() && Arrays.compare(numbers(known.group()), numbers(MENDED)) < 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
