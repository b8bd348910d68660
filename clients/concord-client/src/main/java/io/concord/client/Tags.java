package io.concord.client;

import java.util.List;

/** The tags of an entry, by which the cluster can delete many entries at once. */
public final class Tags implements PutOption {
    private final io.concord.core.model.Tags stored;

    private Tags(io.concord.core.model.Tags stored) {
        this.stored = stored;
    }

    /**
     * Returns a set of tags.
     *
     * @param tags at most 8, each of 1 to 128 bytes
     */
    public static Tags of(String... tags) {
        return new Tags(io.concord.core.model.Tags.of(List.of(tags)));
    }

    io.concord.core.model.Tags stored() {
        return stored;
    }

    @Override
    public String toString() {
        return stored.texts().toString();
    }
}
