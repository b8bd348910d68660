package io.concord.core.format;

/** The formats that members share. Their data is sent to other nodes or stored on disk, and begins with a version. */
public enum Format {
    /** A command in the log. Its operations also have levels, see {@code CommandLevel}. */
    COMMAND("command"),
    /** The answer to a command, sent to the member that submitted it. */
    REPLY("reply"),
    /** The whole state of the store. Members compare its digest. */
    SNAPSHOT("snapshot"),
    /** The file that contains a snapshot, on disk and on its way to another member. */
    SNAPSHOT_FILE("snapshot file"),
    /** A file with entries of the log. */
    LOG_SEGMENT("log segment"),
    /** A message of the consensus protocol. */
    RAFT_MESSAGE("raft message"),
    /** A message between nodes that is not part of the consensus protocol. */
    PEER_MESSAGE("peer message");

    private final String text;

    Format(String text) {
        this.text = text;
    }

    /** Returns the name of the format in messages. */
    public String text() {
        return text;
    }
}
