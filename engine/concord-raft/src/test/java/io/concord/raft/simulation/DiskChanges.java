package io.concord.raft.simulation;

/** Exchanges the disks of members during a schedule. */
interface DiskChanges {
    default void begin() {}

    /** Leaves disks with which the cluster can recover. */
    default void end() {}

    default void elected(SimulatedMember leader) {}

    default void changedVoters(SimulatedMember leader) {}
}
