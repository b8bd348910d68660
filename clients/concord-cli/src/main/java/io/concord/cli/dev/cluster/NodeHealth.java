package io.concord.cli.dev.cluster;

/**
 * The health of a node as seen from outside.
 *
 * @param phase the phase that the node is in
 * @param reason the reason why the node is not ready, mostly in its own words; may be empty
 */
public record NodeHealth(Phase phase, String reason) {
    /** The phases of a node. */
    public enum Phase {
        /** The process runs, but HTTP does not answer yet. */
        STARTING("starting"),
        /** HTTP answers, but the node says that it is not ready. */
        WAITING("waiting for the cluster"),
        /** The node is ready for requests. */
        READY("ready"),
        /** The process has ended. */
        DEAD("dead");

        private final String words;

        Phase(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** Returns whether the node is ready for requests. */
    public boolean isReady() {
        return phase == Phase.READY;
    }

    @Override
    public String toString() {
        return reason.isEmpty() ? phase.toString() : phase + ": " + reason;
    }
}
