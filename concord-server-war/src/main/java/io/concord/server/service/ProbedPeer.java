package io.concord.server.service;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Another member as seen by a node that has just contacted it.
 *
 * @param id of the member
 * @param address of its cluster port; empty if this node does not know it
 * @param contact the member's answer; empty if there was none
 * @param port state of its cluster port; empty if there was no answer and no address to try
 */
public record ProbedPeer(String id, String address, Optional<Contact> contact, Optional<Port> port) {
    /**
     * An answer of the member.
     *
     * @param roundTrip of a small message over the connection that consensus uses; the median of several
     * @param clockOffset by how much the member's clock is ahead of this node's
     */
    public record Contact(Duration roundTrip, Duration clockOffset) {}

    /** The result of connecting to a port. */
    public enum Port {
        OPEN,
        /** The machine answers, but nothing listens on the port. */
        REFUSED,
        /** Nothing answers in time. */
        SILENT,
        /** The host name cannot be resolved. */
        UNKNOWN_HOST;

        /** Returns the name for JSON and for the checks, such as {@code unknown-host}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
