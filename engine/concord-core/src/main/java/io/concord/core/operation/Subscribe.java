package io.concord.core.operation;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Namespace;
import java.util.List;

/**
 * Makes the writers of some caches wait until this client has dropped its local values. Answered by {@link DataOutcome.Subscribed}.
 *
 * @param subscriber the id from the answer to the first request; {@link #JOIN} for that request
 * @param client names the client for operators, and is unique to it
 * @param namespaces are added to the earlier ones; without any, the subscriber leaves
 * @param relayed whether the client takes notices. It then also creates the missing namespaces. Only the first request decides
 */
public record Subscribe(long subscriber, String client, List<Namespace> namespaces, boolean relayed)
        implements DataOperation.Change {
    public static final long JOIN = 0;

    /** An active subscriber may answer from its memory for this long after it has sent a renewal. */
    public static final long LEASE_MILLIS = 2_000;

    /** The limit of one request, and of a subscriber that takes no notices. */
    public static final int NAMESPACES_MAX = 1_000;

    public static final int RELAYED_NAMESPACES_MAX = 25_000;

    public Subscribe {
        namespaces = List.copyOf(namespaces);
        requireLimits(client, namespaces);
    }

    public Subscribe(long subscriber, String client, List<Namespace> namespaces) {
        this(subscriber, client, namespaces, false);
    }

    public static void requireLimits(String client, List<Namespace> namespaces) {
        if (client.length() > Hold.CLIENT_CHARACTERS_MAX || namespaces.size() > NAMESPACES_MAX) {
            throw new InvalidValueException(
                    "subscriber has " + namespaces.size() + " namespaces and a name of " + client.length()
                            + " characters; the limits are " + NAMESPACES_MAX + " and " + Hold.CLIENT_CHARACTERS_MAX);
        }
    }

    public boolean leaves() {
        return namespaces.isEmpty();
    }

    @Override
    public <R> R accept(DataOperation.Handler<R> handler) {
        return handler.subscribe(this);
    }
}
