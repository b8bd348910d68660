package io.concord.cache.codec;

import io.concord.cache.codec.filter.AllowList;
import io.concord.cache.codec.filter.MethodClasses;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.filter.SharedPreset;
import io.concord.cache.codec.keys.ExactKeys;
import io.concord.cache.codec.keys.KeyCodec;
import io.concord.cache.codec.reflect.Shapes;
import io.concord.cache.codec.serial.Serial;
import io.concord.cache.codec.serial.ValueParts;
import io.concord.cache.codec.values.FormattedValueCodec;
import io.concord.cache.codec.values.RoundTrip;
import io.concord.cache.codec.values.TaggedValueCodec;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.jcache.api.ValueFormat;
import io.concord.jcache.api.ValueFormatProvider;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.BooleanSupplier;
import javax.cache.CacheException;

/**
 * Creates the codecs of caches, which are safe for use by several threads and need not be closed.
 *
 * @param loader the class loader of the cache manager, which finds the classes of keys and values
 * @param compressFromBytes the size from which values are compressed; 0 for never
 * @param exactKeys the classes and packages of keys whose {@code equals} compares all fields
 * @param preset allows the classes that cached methods declare
 */
public record Codecs(
        ClassLoader loader,
        SerialSettings settings,
        long compressFromBytes,
        List<String> exactKeys,
        SharedPreset preset) {
    /** Creates codecs that know no cached methods. */
    public Codecs(ClassLoader loader, SerialSettings settings, long compressFromBytes, List<String> exactKeys) {
        this(loader, settings, compressFromBytes, exactKeys, SharedPreset.off());
    }

    /** Creates codecs without declared keys. */
    public Codecs(ClassLoader loader, SerialSettings settings, long compressFromBytes) {
        this(loader, settings, compressFromBytes, List.of());
    }

    /** Creates codecs that do not compress. */
    public Codecs(ClassLoader loader, SerialSettings settings) {
        this(loader, settings, 0);
    }

    /** Returns codecs that also allow the classes of cached methods, as soon as the condition holds. */
    public Codecs allowing(MethodClasses classes, BooleanSupplier condition) {
        return new Codecs(loader, settings, compressFromBytes, exactKeys, new SharedPreset(classes, condition));
    }

    /**
     * Returns a codec for keys.
     *
     * @param type the type of keys that the cache declares; {@code Object} for any
     * @throws CacheException if no key of this type has a canonical form
     */
    public <K> KeyCodec<K> keys(Class<K> type) {
        return new KeyCodec<>(type, serial(type), new Shapes(), new ExactKeys(exactKeys));
    }

    /**
     * Returns a codec for values.
     *
     * @param type the type of values that the cache declares; {@code Object} for any
     * @throws CacheException if the provider of value formats cannot be loaded
     */
    public <V> ValueCodec<V> values(Class<V> type) {
        var serial = new Serial(new AllowList(type, settings, preset, true), loader, settings, new Shapes());
        var own = new TaggedValueCodec<>(
                type, serial, compressFromBytes, new RoundTrip(serial.shapes(), new ValueParts(), preset));
        return format(type)
                .<ValueCodec<V>>map(format -> new FormattedValueCodec<>(format, own))
                .orElse(own);
    }

    private Serial serial(Class<?> type) {
        return new Serial(new AllowList(type, settings, preset, false), loader, settings, new Shapes());
    }

    /** Returns the application's format for values of this type, if there is one. */
    private <V> Optional<ValueFormat<V>> format(Class<V> type) {
        var named = settings.valueFormatProvider();
        if (!named.isEmpty()) {
            return provider(named).formatOf(type, loader);
        }
        try {
            return ServiceLoader.load(ValueFormatProvider.class, loader).stream()
                    .map(provider -> provider.get().formatOf(type, loader))
                    .flatMap(Optional::stream)
                    .findFirst();
        } catch (ServiceConfigurationError e) {
            throw new CacheException("a provider of value formats on the class path cannot be loaded", e);
        }
    }

    private ValueFormatProvider provider(String name) {
        try {
            return Class.forName(name, true, loader)
                    .asSubclass(ValueFormatProvider.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new CacheException(
                    "'" + name + "' is not a " + ValueFormatProvider.class.getName()
                            + " with a public constructor without parameters; set concord.client.value-format-provider to one",
                    e);
        }
    }
}
