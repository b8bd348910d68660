package io.concord.cli.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The application and the profile that a whole file is for.
 *
 * @param application {@link #SHARED} for all applications
 * @param profile empty for all profiles
 */
record Audience(String application, String profile) {
    static final String SHARED = "application";
    private static final Pattern ENTRY = Pattern.compile("([^/]+)/application(?:-([^/]+))?\\.(?:yml|yaml|properties)");

    /** Reads a name such as {@code orders/application-prod.yml}; empty if it is not that of a whole file. */
    static Optional<Audience> ofEntry(String name) {
        var parts = ENTRY.matcher(name);
        return parts.matches()
                ? Optional.of(new Audience(parts.group(1), Objects.requireNonNullElse(parts.group(2), "")))
                : Optional.empty();
    }

    /** Returns all readings of a name such as {@code orders-prod}, the longest application first. */
    static List<Audience> readings(String stem) {
        var readings = new ArrayList<>(List.of(new Audience(stem, "")));
        for (int dash = stem.lastIndexOf('-', stem.length() - 2); dash > 0; dash = stem.lastIndexOf('-', dash - 1)) {
            readings.add(new Audience(stem.substring(0, dash), stem.substring(dash + 1)));
        }
        return readings;
    }

    boolean isShared() {
        return application.equals(SHARED);
    }

    boolean includes(Audience other) {
        return (isShared() || application.equals(other.application))
                && (profile.isEmpty() || profile.equals(other.profile));
    }

    /** Returns the audience that both include; empty if they name different applications or profiles. */
    Optional<Audience> within(Audience scope) {
        return Optional.of(new Audience(
                        isShared() ? scope.application : application, profile.isEmpty() ? scope.profile : profile))
                .filter(scope::includes);
    }

    String entry(String extension) {
        return application + "/application" + (profile.isEmpty() ? "" : "-" + profile) + extension;
    }

    @Override
    public String toString() {
        return (isShared() ? "all applications" : "application " + FileMistake.quoted(application))
                + (profile.isEmpty() ? "" : " with profile " + FileMistake.quoted(profile));
    }
}
