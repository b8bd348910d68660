package io.concord.quarkus.deployment;

import java.util.Arrays;

/** Checks that the application's Quarkus is one that the extension knows. */
public final class QuarkusVersion {
    private QuarkusVersion() {}

    /** Returns whether the version is in a range such as {@code [3.33,3.38)}. */
    public static boolean isWithin(String version, String range) {
        var limits = range.substring(1, range.length() - 1).split(",", -1);
        return Arrays.compare(minor(version), minor(limits[0])) >= 0
                && Arrays.compare(minor(version), minor(limits[1])) < 0;
    }

    private static int[] minor(String version) {
        return Arrays.stream(version.split("\\D+"))
                .limit(2)
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** Returns the name of an internal class of Quarkus, and fails the build if the class is missing. */
    public static String require(String hook) {
        if (Thread.currentThread().getContextClassLoader().getResource(hook.replace('.', '/') + ".class") == null) {
            throw new IllegalStateException(
                    "concord-quarkus relies on " + hook
                            + ", which this version of Quarkus lacks; upgrade Concord, or use a version that docs/caches/quarkus.md names");
        }
        return hook;
    }
}
