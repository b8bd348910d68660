package io.concord.client;

import java.lang.System.Logger.Level;

/**
 * Receives changes, from one thread at a time. A slow observer delays only its own watch. If it throws, the client logs that and
 * goes on with the next change.
 */
@FunctionalInterface
public interface ChangeObserver<V> {
    /** Called for each change, in the order of the revisions. */
    void changed(Change<V> change);

    /**
     * Called when changes were lost, because the client was cut off for so long that the cluster has forgotten them. An observer
     * that needs all changes must read the entries again. By default, this method logs a warning.
     *
     * <p>Also called when the cluster was created again. The revision can then be lower than earlier ones.
     *
     * @param revision the watch goes on with the changes after this one
     */
    default void gap(long revision) {
        System.getLogger(ChangeObserver.class.getName())
                .log(
                        Level.WARNING,
                        "a watch has lost changes up to revision " + revision
                                + "; override ChangeObserver.gap to read the entries again, or use Entries.observe");
    }

    /**
     * Called when the watch has ended for good, because the caller may not read the entries any more, or because the namespace
     * was deleted. The client has logged the reason.
     */
    default void ended(ConcordException reason) {}
}
