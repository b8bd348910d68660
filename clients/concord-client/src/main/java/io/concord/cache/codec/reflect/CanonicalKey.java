package io.concord.cache.codec.reflect;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable key whose maker guarantees that equal keys have the same stored form, or one of its aliases. It is never read back,
 * so it needs neither the checks for an application's keys nor the allow-list.
 */
public interface CanonicalKey {
    /** Returns the object that is stored in place of this key. */
    Object form();

    /** Returns the canonical serialization of the form, or null if the key has no faster way to it than the codec. */
    byte @Nullable [] serialized();

    /** Returns the forms that a change must evict too. */
    List<Object> aliases();
}
