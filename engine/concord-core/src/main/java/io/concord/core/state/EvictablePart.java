package io.concord.core.state;

import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import java.util.ArrayList;
import java.util.List;

/** The entries of a namespace that the leader may evict, at one revision. */
public final class EvictablePart {
    private final Namespace namespace;
    private final Space space;

    private EvictablePart(Namespace namespace, Space space) {
        this.namespace = namespace;
        this.space = space;
    }

    /** Returns one part for each evictable namespace. */
    public static List<EvictablePart> allOf(KeyspaceView view) {
        var parts = new ArrayList<EvictablePart>();
        for (var space : view.state().contents().spaces()) {
            if (space.getValue().isEvictable()) {
                parts.add(new EvictablePart(space.getKey(), space.getValue()));
            }
        }
        return parts;
    }

    public Namespace namespace() {
        return namespace;
    }

    public NamespaceSettings settings() {
        return space.settingsInForce();
    }

    public EntryRange range() {
        return new EntryRange(space.eviction().evictsPlainEntries() ? space.entries() : space.cached());
    }

    public long entries() {
        return space.evictableSize().entries();
    }

    public long bytes() {
        return space.evictableSize().bytes();
    }

    public long memoryBytes() {
        return space.evictableSize().memoryBytes();
    }
}
