package io.concord.cli.dev.keys;

import java.util.Arrays;
import java.util.List;

/** The groups that a token can have. Each group includes the permissions of the ones before it. */
public enum TokenGroup {
    /** May read. */
    READER("concord-reader"),
    /** May read and write. */
    WRITER("concord-writer"),
    /** May also operate the cluster. */
    ADMIN("concord-admin");

    private final String claim;

    TokenGroup(String claim) {
        this.claim = claim;
    }

    /** Returns the value of the {@code groups} claim: this group and every group that it includes. */
    public List<String> claims() {
        return Arrays.stream(values())
                .filter(group -> group.compareTo(this) <= 0)
                .map(group -> group.claim)
                .toList();
    }
}
