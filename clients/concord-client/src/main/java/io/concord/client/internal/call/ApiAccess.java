package io.concord.client.internal.call;

import io.concord.client.Codec;
import io.concord.client.Committed;
import io.concord.client.Ttl;
import io.concord.client.Entry;
import io.concord.client.Tags;
import java.util.List;

/**
 * Gives the implementation the package-private constructors and fields of the API's classes. They have types of the core, which
 * applications must not see.
 */
public interface ApiAccess {
    /** @param stored has its deadline in the time of this machine's clock */
    <V> Entry<V> entry(io.concord.core.model.Entry stored, Codec<V> codec);

    /** @param keys the key of each step that was carried out */
    Committed committed(long revision, boolean succeeded, List<String> keys, List<Json> outcomes);

    TimeToLive content(Ttl ttl);

    io.concord.core.model.Tags content(Tags tags);
}
