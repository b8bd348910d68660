package io.concord.cli.doctor;

import java.util.Optional;

/**
 * The subject of a finding.
 *
 * @param name a member, an endpoint, {@link #CLUSTER} or {@link #HERE}
 * @param peer the other member, if the finding is about a connection between two
 */
record Subject(String name, Optional<String> peer) {
    /** The whole cluster. */
    static final Subject CLUSTER = new Subject("cluster", Optional.empty());

    /** The machine on which the command runs. */
    static final Subject HERE = new Subject("here", Optional.empty());

    static Subject of(String name) {
        return new Subject(name, Optional.empty());
    }

    static Subject way(String from, String to) {
        return new Subject(from, Optional.of(to));
    }

    @Override
    public String toString() {
        return peer.map(to -> name + " to " + to).orElse(name);
    }
}
