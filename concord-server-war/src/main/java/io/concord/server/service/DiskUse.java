package io.concord.server.service;

/** Disk space used by a node, in bytes; -1 if the system does not report it. */
public interface DiskUse {
    /** Returns the size of the log's files. */
    long logBytes();

    /** Returns the size of all files in the data directory: the log, the snapshots and the vote. */
    long dataBytes();

    /** Returns how much the server can still write to the disk of the data directory. */
    long freeBytes();

    /** Returns the size of that disk. */
    long totalBytes();

    /** Returns false for a node that keeps its data in memory. Such a node has no other members. */
    default boolean exists() {
        return true;
    }
}
