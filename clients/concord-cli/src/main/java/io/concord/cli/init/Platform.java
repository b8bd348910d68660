package io.concord.cli.init;

/** Where the members of a cluster run. */
enum Platform {
    /** Processes that listen at the addresses of their hosts. */
    MACHINES,
    /** Containers that publish their ports on their hosts. */
    CONTAINERS,
    /** Containers in one network on one machine. */
    COMPOSE;

    /** Returns the platform for the options of {@code init}. */
    static Platform of(boolean compose, boolean containers) {
        if (compose) {
            return COMPOSE;
        }
        return containers ? CONTAINERS : MACHINES;
    }
}
