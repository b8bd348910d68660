package io.concord.jcache.foreign;

import io.concord.cache.setup.TierSizes;
import java.util.Optional;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.EternalExpiryPolicy;

/**
 * The contents of the configuration that an application passes to {@code createCache}.
 *
 * @param standard a copy of the settings that JCache defines
 * @param settings the settings that only the object's provider defines
 * @param takesTemplate false for Ehcache's own configuration, to which Ehcache applies no template
 */
public record ForeignObject<K, V>(
        MutableConfiguration<K, V> standard, ForeignSettings settings, boolean takesTemplate) {
    /**
     * Reads a configuration, and logs the parts that have no effect.
     *
     * @param hasTimeToLive whether a client setting overrides the expiry
     * @throws UnsupportedOperationException if the cache would give other results than its provider's cache
     */
    public static <K, V> ForeignObject<K, V> read(String cache, Configuration<K, V> given, boolean hasTimeToLive) {
        var omissions = new Omissions(cache, given, hasTimeToLive);
        try {
            return read(given, omissions);
        } catch (IllegalStateException | LinkageError e) {
            omissions.warn("the provider's own settings", e.getMessage() + ", so " + omissions.adviceOnSettings());
            return new ForeignObject<>(copy(given), ForeignSettings.NONE, true);
        }
    }

    private static <K, V> ForeignObject<K, V> read(Configuration<K, V> given, Omissions omissions) {
        var object = new Reflected(given);
        if (object.is("org.ehcache.jsr107.Eh107Configuration$Eh107ConfigurationWrapper")) {
            return new ForeignObject<>(
                    copy(given), new EhcacheObject(object.call("getCacheConfiguration"), omissions).settings(), false);
        }
        if (object.is("org.redisson.jcache.configuration.RedissonConfiguration")) {
            return ofRedisson(given, omissions);
        }
        var settings = ForeignSettings.NONE;
        if (object.is("com.github.benmanes.caffeine.jcache.configuration.CaffeineConfiguration")) {
            settings = new CaffeineObject(object, omissions).settings();
        } else if (object.is("com.hazelcast.config.CacheConfig")) {
            settings = ForeignSettings.of(Optional.empty(), sizeOfHazelcast(object, omissions));
        } else if (!isStandard(given.getClass())) {
            omissions.warn("any setting beyond JCache's", omissions.adviceOnSettings());
        }
        return new ForeignObject<>(copy(given), settings, true);
    }

    private static boolean isStandard(Class<?> type) {
        return (type.isAnonymousClass() ? type.getSuperclass() : type) == MutableConfiguration.class;
    }

    /** As in released clients, the types and the storage by value are the wrapper's, and the client's time to live applies. */
    // Justification: the wrapper has the type parameters of the configuration inside it.
    @SuppressWarnings("unchecked")
    private static <K, V> ForeignObject<K, V> ofRedisson(Configuration<K, V> wrapper, Omissions omissions) {
        Configuration<K, V> inner =
                new Reflected(wrapper).call("getJcacheConfig").as(Configuration.class);
        var read = read(inner, omissions);
        read.standard.setTypes(wrapper.getKeyType(), wrapper.getValueType()).setStoreByValue(wrapper.isStoreByValue());
        if (omissions.hasTimeToLive()) {
            read.standard.setExpiryPolicyFactory(EternalExpiryPolicy.factoryOf());
        }
        return read;
    }

    private static TierSizes sizeOfHazelcast(Reflected configuration, Omissions omissions) {
        if (configuration.call("getWanReplicationRef").object() != null) {
            omissions.warn("the WAN replication", "the entries stay in one cluster");
        }
        var eviction = configuration.call("getEvictionConfig");
        var policy = eviction.call("getMaxSizePolicy").constant();
        if (policy.equals("ENTRY_COUNT")) {
            return TierSizes.ofEntries(eviction.call("getSize").as(Integer.class));
        }
        omissions.warnOfSize("the size by " + policy);
        return TierSizes.NONE;
    }

    private static <K, V> MutableConfiguration<K, V> copy(Configuration<K, V> given) {
        return given instanceof CompleteConfiguration<K, V> complete
                ? new MutableConfiguration<>(complete)
                : new MutableConfiguration<K, V>()
                        .setTypes(given.getKeyType(), given.getValueType())
                        .setStoreByValue(given.isStoreByValue());
    }
}
