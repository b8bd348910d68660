package io.concord.cache;

import io.concord.cache.adapter.LocalEntries;
import io.concord.cache.adapter.LocalHits;
import io.concord.cache.backend.RefreshClaim;
import io.concord.cache.backend.ValueStore;
import io.concord.cache.local.LocalBackend;
import io.concord.cache.local.LocalValues;
import io.concord.cache.local.MapAccess;
import io.concord.cache.shared.SharedValues;
import io.concord.jcache.api.LocalState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where a cache keeps its values: in this instance's memory (local), or in the cluster (shared). A cache with {@code values=local}
 * shares them while the cluster is below format level 4.
 */
final class ValueSwitch {
    private final SharedValues shared;
    private final @Nullable LocalBackend entries;
    private final @Nullable LocalValues local;

    /** @param entries null for a cache with {@code values=shared} */
    ValueSwitch(SharedValues shared, @Nullable LocalBackend entries, CacheState state) {
        this.shared = shared;
        this.entries = entries;
        this.local = entries == null
                ? null
                : new LocalValues(
                        entries,
                        state,
                        () -> ChangeSet.hasPrivateState(state.policy, state),
                        () -> isLocal() ? Optional.empty() : Optional.of(shared));
    }

    boolean isLocal() {
        return entries != null && entries.isLocal();
    }

    /** An operation asks once, because the answer can change at any time. */
    ValueStore current() {
        return local != null && isLocal() ? local : shared;
    }

    /** A cluster that is too old grants no lease, so this finds nothing while the values are shared. */
    @Nullable LocalHits localHits() {
        return local;
    }

    Optional<LocalState> localState() {
        return Optional.ofNullable(local).map(LocalValues::state);
    }

    @Nullable LocalEntries localEntries() {
        return entries == null ? null : new MapAccess(entries);
    }

    boolean refreshes() {
        return entries != null && entries.refreshes();
    }

    @Nullable RefreshClaim claimRefresh(Object key) {
        return entries == null ? null : entries.claimRefresh(key);
    }
}
