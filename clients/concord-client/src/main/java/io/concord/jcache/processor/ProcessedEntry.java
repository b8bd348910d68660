package io.concord.jcache.processor;

import io.concord.cache.cluster.EntryState;
import io.concord.jcache.operation.ReadThrough;
import java.util.Objects;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.EntryProcessorException;
import javax.cache.processor.MutableEntry;
import org.jspecify.annotations.Nullable;

/** The entry that a processor reads and changes. Only the net effect is stored, after the processor has returned. */
public final class ProcessedEntry<K, V> implements MutableEntry<K, V> {
    /** The net effect of the processor on the entry. */
    public enum Effect {
        NONE,
        READ,
        LOADED,
        SET,
        REMOVED
    }

    private final K key;
    private final EntryState<V> before;
    private final ReadThrough<K, V> loader;
    private @Nullable V value;
    private Effect effect = Effect.NONE;
    private boolean mayLoad;

    public ProcessedEntry(K key, EntryState<V> before, ReadThrough<K, V> loader) {
        this.key = key;
        this.before = before;
        this.loader = loader;
        this.value = before.value();
        this.mayLoad = loader.onMiss() && !before.isPresent();
    }

    /** Runs a processor on this entry, and returns its result. */
    public <T> @Nullable T process(EntryProcessor<K, V, T> processor, Object[] arguments) {
        try {
            return processor.process(this, arguments);
        } catch (EntryProcessorException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new EntryProcessorException(e);
        }
    }

    public Effect effect() {
        return effect;
    }

    @Override
    public K getKey() {
        return key;
    }

    @Override
    public boolean exists() {
        return value != null;
    }

    // Justification: the interface is older than @Nullable, and returns null for an entry that does not exist.
    @SuppressWarnings("NullAway")
    @Override
    public V getValue() {
        if (mayLoad) {
            mayLoad = false;
            value = loader.load(key);
            effect = value == null ? Effect.NONE : Effect.LOADED;
        } else if (effect == Effect.NONE && value != null) {
            effect = Effect.READ;
        }
        return value;
    }

    @Override
    public void setValue(V newValue) {
        value = Objects.requireNonNull(newValue, "value");
        effect = Effect.SET;
        mayLoad = false;
    }

    /**
     * Removes the entry. If the processor itself created or loaded it, there is no net effect. Otherwise the entry counts as
     * removed, even if it did not exist.
     */
    @Override
    public void remove() {
        var own = !before.isPresent() && (effect == Effect.SET || effect == Effect.LOADED);
        value = null;
        effect = own ? Effect.NONE : Effect.REMOVED;
        mayLoad = false;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        if (type.isInstance(this)) {
            return type.cast(this);
        }
        throw new IllegalArgumentException("the entry of a processor cannot be unwrapped to " + type.getName());
    }
}
