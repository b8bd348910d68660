package io.concord.server.raft.member;

/** The data of a member has a format level that this release cannot read. */
public final class NewerFormatException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NewerFormatException(String member, int written, int read) {
        super("the cluster of node " + member + " is at level " + written
                + " of its formats, and this release reads up to level " + read);
    }
}
