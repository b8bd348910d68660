package io.concord.jcache.codec;

import io.concord.core.model.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Names the keys of local values, of any class. A key has the name that a shared cache gives it, so evictions pass between both.
 * It allows all classes, because it reads only bytes that it has just written.
 */
public final class LocalKeys {
    private final KeyCodec<Object> codec;
    private final MethodKeys<Object> keys;
    private final KeyWriter regular;
    private final KeyClasses classes = new KeyClasses();

    /**
     * A key with its name. Two of them are equal if their keys are.
     *
     * @param key a copy if the key is mutable and can be copied
     * @param hash of the key when it was named
     * @param ambiguity why an equal key may have another name; null if it cannot
     * @param version a hash of the classes that another release may have changed; 0 if there are none, or the key is not exact
     * @param isIdentified whether the name reads back as an equal key
     */
    public record Named(
            Object key, int hash, Key name, @Nullable String ambiguity, long version, boolean isIdentified) {
        public boolean isExact() {
            return ambiguity == null;
        }

        public boolean isUnchanged() {
            return key.hashCode() == hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Named named && hash == named.hash && key.equals(named.key);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    LocalKeys(Serial serial) {
        this.codec = new KeyCodec<>(Object.class, serial.allowingAll());
        this.keys = codec.ofMethods();
        this.regular = new KeyWriter(serial.allowingAll(), new Shapes(), unused -> {}, true);
    }

    public Named name(Object key) {
        int hash = key.hashCode();
        try {
            var verdict = classes.examine(key);
            if (verdict.ambiguity() == null && !verdict.isMutable()) {
                var text = key instanceof CanonicalKey ? codec.text(key) : regular.text(key);
                return new Named(key, hash, LongKeys.name(text), null, verdict.version(), true);
            }
            var text = codec.text(key);
            var copy = codec.copyOf(key, text);
            return new Named(
                    copy.hashCode() == hash ? copy : key,
                    hash,
                    LongKeys.name(text),
                    verdict.ambiguity(),
                    verdict.version(),
                    true);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return new Named(
                    key, hash, keys.namesToEvict(key).iterator().next(), String.valueOf(e.getMessage()), 0, false);
        }
    }

    /** Returns the other names that a change of the key must evict. */
    public List<Key> aliases(Named named) {
        var all = named.isExact() ? keys.aliases(named.key()) : keys.namesToEvict(named.key());
        return all.stream().filter(alias -> !alias.equals(named.name())).toList();
    }

    /** See {@link io.concord.jcache.api.CachedResults#snapshotKey}. */
    public Supplier<@Nullable Object> snapshot(Object key) {
        if (Immutables.isKey(key)) {
            return () -> key;
        }
        var named = name(key);
        return () -> {
            if (!named.isUnchanged()) {
                return null;
            }
            return key.equals(named.key()) ? key : named.key();
        };
    }
}
