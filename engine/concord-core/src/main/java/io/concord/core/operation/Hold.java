package io.concord.core.operation;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import java.util.List;

/**
 * Lets a client keep and borrow entries, which then do not change before it has confirmed a recall or its time has ended. Answered by
 * {@link DataOutcome.Held}. The store does not remember the request, because applying it again does no harm.
 *
 * @param holder the id from the answer to the first one; {@link #JOIN} for that, which borrows nothing
 * @param client names the client for operators, and is unique to it
 * @param confirmed the {@link Recalls#number} up to which the client has dropped its loans
 * @param caches every namespace that this holder has ever named, also without new wishes
 * @param leaves whether the client has dropped all loans and ends the holder
 */
public record Hold(long holder, String client, long confirmed, List<Cache> caches, boolean leaves)
        implements DataOperation.Change {
    public static final long JOIN = 0;

    /**
     * A holder ends this long after its last {@code Hold}, or after a recall that it has not confirmed.
     * A term that it got before it named the namespace of that recall is not shortened.
     */
    public static final long TERM_MILLIS = 2_000;

    /** The limit for the namespaces, and for the wanted entries of all of them. */
    public static final int WANTED_MAX = 1_000;

    public static final int CLIENT_CHARACTERS_MAX = 200;

    public Hold {
        caches = List.copyOf(caches);
        if (client.length() > CLIENT_CHARACTERS_MAX
                || caches.size() > WANTED_MAX
                || caches.stream().mapToInt(cache -> cache.wanted().size()).sum() > WANTED_MAX) {
            throw new InvalidValueException("a hold may have " + WANTED_MAX
                    + " namespaces, as many entries, and a client's name of " + CLIENT_CHARACTERS_MAX + " characters");
        }
    }

    /** The entries of one namespace that the client wants to borrow. */
    public record Cache(Namespace namespace, List<Wanted> wanted) {
        public Cache {
            wanted = List.copyOf(wanted);
        }
    }

    /** An entry that the client has read with this revision. */
    public record Wanted(Key key, long revision) {}

    @Override
    public <R> R accept(DataOperation.Handler<R> handler) {
        return handler.hold(this);
    }
}
