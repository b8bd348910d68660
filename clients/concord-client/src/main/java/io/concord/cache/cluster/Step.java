package io.concord.cache.cluster;

import io.concord.core.model.Expiry;
import java.util.Optional;

/** The write that an operation has chosen after reading a shared entry: store, remove, change the expiry, or nothing. */
public sealed interface Step {

    static Step leave() {
        return new Leave();
    }

    /** Returns the removal of the entry; no change if there is none. */
    static Step remove(EntryState<?> state) {
        return state.revision() == 0 ? leave() : new Remove();
    }

    /**
     * Returns the write of an entry with this expiry. If the entry would expire at once, returns the removal of the present one.
     */
    static Step write(EntryState<?> state, Content content, Optional<Expiry> term) {
        return term.<Step>map(expiry -> new Write(content, expiry)).orElseGet(() -> remove(state));
    }

    /** Returns the change of the expiry of an entry that was read. */
    static Step touch(EntryState<?> state, Optional<Expiry> term) {
        if (!state.isPresent() || term.equals(Optional.of(Expiry.kept()))) {
            return leave();
        }
        return term.<Step>map(Touch::new).orElseGet(() -> remove(state));
    }

    /** No change. */
    record Leave() implements Step {}

    /** Creates or replaces the entry. */
    record Write(Content content, Expiry expiry) implements Step {}

    /** Stores a loaded value, unless the key has changed since the load began. The stamp marks that moment. */
    record Fill(Content content, Expiry expiry, long stamp) implements Step {}

    /** Creates the entry. If the key was removed since the stamp, the operation decides again. */
    record Create(Fill fill) implements Step {}

    /** Removes the entry. If there is none, only invalidates the loads of its key. */
    record Remove() implements Step {}

    /** Changes the time to live of the entry. */
    record Touch(Expiry expiry) implements Step {}
}
