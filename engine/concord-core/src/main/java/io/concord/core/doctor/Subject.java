package io.concord.core.doctor;

import java.util.Optional;

/**
 * The subject of a finding.
 *
 * @param name a member, an endpoint, an application, {@link #CLUSTER} or {@link #HERE}
 * @param peer the other member, if the finding is about a connection between two
 */
public record Subject(String name, Optional<String> peer) {
    /** The whole cluster. */
    public static final Subject CLUSTER = new Subject("cluster", Optional.empty());

    /** The machine on which the command runs. */
    public static final Subject HERE = new Subject("here", Optional.empty());

    public static Subject of(String name) {
        return new Subject(name, Optional.empty());
    }

    public static Subject way(String from, String to) {
        return new Subject(from, Optional.of(to));
    }

    @Override
    public String toString() {
        return peer.map(to -> name + " to " + to).orElse(name);
    }
}
