package io.concord.cache.setup;

import io.concord.core.protocol.Durations;
import io.concord.core.protocol.client.InstanceReport.Setting;
import io.concord.jcache.api.CachePatterns;
import io.concord.jcache.api.Eviction;
import io.concord.jcache.api.OnUnavailable;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.api.Values;
import io.concord.settings.CacheOptions;
import io.concord.settings.LocalPreset;
import io.concord.settings.NearSettings;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** Decides which source wins for each setting of one cache, and logs the settings that have no effect. Thread-safe. */
public final class SetupResolver {
    private static final System.Logger LOG = System.getLogger(SetupResolver.class.getName());

    private static final String TIMESTAMPS = ".*(update-timestamps-region|UpdateTimestampsCache|TimestampsRegion)";

    /** Caches whose entries cannot be computed again: the default namespace, Hibernate's timestamps, Open Liberty's sessions. */
    private static final Pattern IRREPLACEABLE =
            Pattern.compile("default|" + TIMESTAMPS + "|com[.]ibm[.]ws[.]session[.].*");

    private static final String SESSIONS_OF_SHIRO = "shiro-activeSessionCache";

    private final String name;
    private final CacheOptions client;
    private final NearSettings near;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final Set<ResultMode> modes = ConcurrentHashMap.newKeySet();
    private ExpiryPolicy expiry = new EternalExpiryPolicy();
    private Eviction ofFramework = Eviction.UNSET;
    private TierSizes ofCreator = TierSizes.NONE;
    private boolean evictableIfEmpty;
    private boolean expiresByClient;
    private volatile Optional<Values> valuesOfFramework = Optional.empty();
    private volatile Optional<OnUnavailable> onUnavailableOfFramework = Optional.empty();
    private volatile Optional<Duration> staleMaxAgeOfFramework = Optional.empty();
    private volatile boolean usedDirectly;

    public SetupResolver(String name, CacheOptions client, NearSettings near) {
        this.name = name;
        this.client = client;
        this.near = near;
    }

    public String name() {
        return name;
    }

    /** Takes the creator's policy, or else the client's time to live: containers create caches without a policy. */
    public synchronized void createdWith(ExpiryPolicy policy, @Nullable Duration ofClient) {
        expiry = policy;
        if (ofClient != null && CacheSetup.isUnset(policy)) {
            expiresByClient = true;
            expiry = afterWrite(ofClient);
        } else if (ofClient != null) {
            warn("concord.client.caches." + name
                    + ".time-to-live has no effect: the cache was created with an expiry policy");
        }
    }

    private static ExpiryPolicy afterWrite(Duration time) {
        return new ModifiedExpiryPolicy(new javax.cache.expiry.Duration(TimeUnit.MILLISECONDS, time.toMillis()));
    }

    /** Adds a framework's expiry, which all other sources override. */
    public synchronized void addExpiry(ExpiryPolicy wanted) {
        if (expiry.equals(wanted)) {
            return;
        }
        var setting = "the configured time-to-live or time-to-idle";
        if (!CacheSetup.isUnset(expiry)) {
            ignored(setting, "it has an expiry policy already, from its creator or from concord.client.caches");
        } else if (isIrreplaceable()) {
            logExemption(setting + " has no effect on cache '" + name + "'");
        } else {
            expiry = wanted;
        }
    }

    /** Adds the size of another provider's configuration. That size overrides a framework's sizes, and any size of the client replaces it. */
    public synchronized void addSize(TierSizes size) {
        if (ofCache(client.maxEntries()).or(() -> ofCache(client.maxBytes())).isEmpty()) {
            ofCreator = size;
        }
    }

    /** Adds a framework's sizes, which those of the client override. */
    public synchronized void addEviction(Eviction eviction, boolean ifEmpty) {
        var given = !eviction.equals(Eviction.UNSET);
        if (given || ifEmpty) {
            ofFramework = given ? eviction : ofFramework;
            evictableIfEmpty = ifEmpty && !isIrreplaceable();
        }
        if (!ofCreator.equals(TierSizes.NONE)
                && eviction.maxEntries().or(eviction::maxBytes).isPresent()) {
            log(
                    Level.INFO,
                    "cache '" + name + "' keeps the size of its configuration; concord.client.caches." + name
                            + ".max-entries overrides that size");
        }
        if (given && isIrreplaceable()) {
            logExemption("cache '" + name + "' ignores the eviction settings of the cache manager");
        }
    }

    /** Adds a framework's choices, for adapters that make none. */
    public void addMode(Optional<Values> values, Optional<OnUnavailable> onUnavailable) {
        valuesOfFramework = values;
        onUnavailableOfFramework = onUnavailable;
    }

    public void addStaleMaxAge(Duration age) {
        staleMaxAgeOfFramework = Optional.of(age);
    }

    public synchronized CacheSetup current() {
        var own = new Eviction(ofCache(client.evictable()), ofCache(client.maxEntries()), ofCache(client.maxBytes()));
        var other = isIrreplaceable() ? Eviction.UNSET : ofFramework;
        var eviction = new Eviction(
                evictable(own).or(() -> evictable(other)),
                own.maxEntries().or(other::maxEntries),
                own.maxBytes().or(other::maxBytes));
        long localMax = own.maxEntries()
                .or(ofFramework::maxEntries)
                .filter(limit -> limit > 0)
                .orElse((long) near.entriesMax());
        long localBytes = eviction.maxBytes().orElse(0L);
        if (!ofCreator.equals(TierSizes.NONE)) {
            localMax = ofCreator.localEntries(near.entriesMax());
            localBytes = ofCreator.localBytes();
            // Ehcache demands a size also for state, so that size alone makes no shared cache evictable.
            eviction = eviction.evictable().orElse(evictableIfEmpty) ? ofCreator.shared() : eviction;
        }
        return new CacheSetup(
                expiry,
                eviction,
                evictableIfEmpty,
                ofCache(near.modes()).orElse(near.mode()),
                ofCache(near.sharing()).orElse(false),
                (int) Math.min(localMax, Integer.MAX_VALUE),
                localBytes > 0 ? localBytes : Long.MAX_VALUE,
                isPrivate(client.ofPreset(LocalPreset.CONTENTS)),
                chosen(client.staleMaxAge(), staleMaxAgeOfFramework, Duration::parse),
                chosen(client.putAfterMiss(), Optional.empty(), "LOAD"::equals).orElse(false));
    }

    /** Like {@link #current}, with the expiry that the preset gives only to local values. */
    public synchronized CacheSetup ofLocalValues() {
        return ofPreset(LocalPreset.TIME_TO_LIVE)
                .filter(time -> CacheSetup.isUnset(expiry) && !isTimestamps(name))
                .map(time -> current().withExpiry(afterWrite(time)))
                .orElseGet(this::current);
    }

    /** The preset leaves state alone. Concord's region of timestamps keeps no values in an instance, so the preset covers that region. */
    private <T> Optional<T> ofPreset(T value) {
        return client.ofPreset(value)
                .filter(given -> isTimestamps(name) || !(isState() || name.equals(SESSIONS_OF_SHIRO)));
    }

    private boolean isState() {
        return keepsEntries() || (isIrreplaceable() && !name.equals("default"));
    }

    /** Returns whether the preset would make this cache faster, and the application has made no choice about its hits. */
    public boolean lacksChoice() {
        return client.preset().isEmpty()
                && client.values().ofAll().isEmpty()
                && client.values().ofCaches().isEmpty()
                && valuesOfFramework.isEmpty()
                && current().nearCache() == NearSettings.Mode.OFF
                && !isLocal()
                && !isState();
    }

    /** The keys of Hibernate's timestamps are the names of tables, and earlier clients must read them. */
    private boolean isPrivate(Optional<String> byDefault) {
        return !name.matches(TIMESTAMPS)
                && chosen(client.contents(), Optional.<String>empty(), word -> word)
                        .or(() -> byDefault)
                        .equals(Optional.of("PRIVATE"));
    }

    /** Notes that cached methods store their keys and values in the cluster. */
    public void noteShared() {
        if ("LOAD".equals(client.putAfterMiss().ofCaches().get(name))) {
            ignored("put-after-miss=load", "its values are shared");
        }
        warnOfUnusedSize();
        if (isPrivate(Optional.empty())) {
            ignored(
                    "contents=private",
                    "its keys and values are in the cluster; set values=local, or contents=visible for this cache");
        }
    }

    private synchronized void warnOfUnusedSize() {
        if (!ofCreator.equals(TierSizes.NONE)
                && !isIrreplaceable()
                && current().eviction().evictable().isEmpty()) {
            ignored(
                    "the configured size",
                    "its values are shared, and may be state; set concord.client.caches." + name
                            + ".evictable=true to apply the size, max-entries for another size, or evictable=false to keep all entries");
        }
    }

    /** Returns whether the application has set {@code evictable=false}. */
    public synchronized boolean keepsEntries() {
        return !current().eviction().evictable().or(ofFramework::evictable).orElse(true);
    }

    private static Optional<Boolean> evictable(Eviction given) {
        boolean hasLimit = given.maxEntries().orElse(0L) > 0 || given.maxBytes().orElse(0L) > 0;
        return given.evictable().or(() -> hasLimit ? Optional.of(true) : Optional.empty());
    }

    /** Returns the mode of a new view for cached methods. */
    public ResultMode mode(ResultPolicy policy) {
        return policy.mode().orElseGet(() -> mode(Optional.empty(), Optional.empty()));
    }

    /** See {@link io.concord.jcache.api.ConcordCache#resultMode}. */
    public ResultMode mode(Optional<Values> values, Optional<OnUnavailable> onUnavailable) {
        var place = values(values);
        var mode = new ResultMode(
                place,
                chosen(client.onUnavailable(), onUnavailable.or(() -> onUnavailableOfFramework), OnUnavailable::valueOf)
                        .or(() -> ofPreset(LocalPreset.ON_UNAVAILABLE).map(OnUnavailable::valueOf))
                        .orElse(place == Values.LOCAL ? OnUnavailable.MISS : OnUnavailable.FAIL));
        modes.add(mode);
        if (mode.isLocal()) {
            warnOfLocalLimit(current());
        } else if (mode.onUnavailable() == OnUnavailable.STALE) {
            warn("on-unavailable=stale acts like miss for cache '" + name + "': it needs values=local");
        }
        return mode;
    }

    private void warnOfLocalLimit(CacheSetup setup) {

        if (!setup.eviction().evictable().orElse(true)) {
            warn(
                    "cache '" + name + "' can lose entries despite evictable=false: each instance keeps up to "
                            + setup.localEntriesMax()
                            + " local values, and a put evicts its key in the other instances; set values=shared for this cache");
        }
    }

    private Values values(Optional<Values> ofAdapter) {
        return chosen(client.values(), ofAdapter.or(() -> valuesOfFramework), Values::valueOf)
                .or(() -> ofPreset(LocalPreset.VALUES).map(Values::valueOf))
                .orElse(Values.SHARED);
    }

    private <T> Optional<T> chosen(CacheOptions.Choice choice, Optional<T> ofAdapter, Function<String, T> parser) {
        return ofCache(choice.ofCaches())
                .map(parser)
                .or(() -> ofAdapter)
                .or(() -> choice.ofAll().map(parser));
    }

    /**
     * Returns whether the calls of JCache's own interface use local values. A default does not make a known cache of state local.
     *
     * @param createdByValue the choice of the cache's creator, which the client's setting overrides
     * @throws UnsupportedOperationException if the cache is to be stored by reference, and no setting chooses its values
     */
    public boolean storesByReference(boolean createdByValue) {
        if (ofCache(client.storeByValue()).orElse(createdByValue)) {
            return false;
        }
        var key = "concord.client.caches." + name + ".values";
        var place = chosen(client.values(), valuesOfFramework, Values::valueOf)
                .or(() -> client.ofPreset(values(Optional.empty())))
                .orElseThrow(() -> new UnsupportedOperationException("cache '" + name
                        + "' is to be stored by reference, but the entries of a cluster are stored by value. Set " + key
                        + "=local if the application can load its values again, or " + key
                        + "=shared if it holds state, such as sessions or counters"));
        return place == Values.LOCAL
                && (!isState() || client.values().ofCaches().containsKey(name));
    }

    /** Notes a call of JCache's own interface that uses the entries of the cluster. */
    public void noteDirectUse() {
        if (!usedDirectly) {
            usedDirectly = true;
            warnOfUnusedSize();
            if (isLocal()) {
                warn("cache '" + name + "' is used through the JCache interface, where its values stay shared"
                        + (current().isPrivate() ? " and visible" : "")
                        + ", because it is stored by value. If the application can load its values again, set concord.client.caches."
                        + name + ".store-by-value=false");
            } else {
                noteShared();
            }
        }
    }

    /** Returns whether cached methods have local values, or will have them. */
    public boolean isLocal() {
        return modes.isEmpty()
                ? values(Optional.empty()) == Values.LOCAL
                : modes.stream().anyMatch(ResultMode::isLocal);
    }

    /** Returns whether any user of the cache fails during an outage. */
    public boolean needsCluster() {
        return usedDirectly || (modes.isEmpty() ? !isLocal() : modes.stream().anyMatch(ResultMode::needsCluster));
    }

    /**
     * Returns the settings that only this instance knows, for operators.
     *
     * @param hasFixedExpiry false for a policy of the application, which must not get additional calls
     */
    public synchronized List<Setting> describe(boolean isLocal, boolean hasFixedExpiry) {
        var setup = isLocal ? ofLocalValues() : current();
        var all = new ArrayList<Setting>();
        all.add(described("values", isLocal ? Values.LOCAL : Values.SHARED, Values.SHARED, client.values()));
        var ttl = !hasFixedExpiry
                ? "by " + expiry.getClass().getSimpleName()
                : setup.timeToIdle()
                        .map(idle -> Durations.compact(idle) + " after the last use")
                        .or(() -> setup.timeToLive().map(Durations::compact))
                        .orElse("none");
        all.add(described("time-to-live", ttl, expiresByClient, CacheSetup.isUnset(setup.expiry())));
        all.add(
                isLocal
                        ? described(
                                "max-entries",
                                setup.localEntriesMax() + " in each instance",
                                ofCache(client.maxEntries()).isPresent(),
                                setup.localEntriesMax() == NearSettings.STANDARD.entriesMax()
                                        && ofFramework.maxEntries().isEmpty())
                        : described(
                                "near-cache",
                                word(setup.nearCache()),
                                false,
                                setup.nearCache() == NearSettings.Mode.OFF));
        if (isLocal && setup.localWeightMax() != Long.MAX_VALUE) {
            all.add(described(
                    "max-size",
                    setup.localWeightMax() + " in each instance",
                    ofCache(client.maxBytes()).isPresent(),
                    false));
        }
        if (isLocal && setup.putAfterMissIsLoad()) {
            all.add(described("put-after-miss", "load", false, false));
        }
        if (isLocal && setup.isPrivate()) {
            all.add(described(Setting.CONTENTS, "private", false, false));
        }
        modes.forEach(mode -> all.add(described(
                Setting.ON_UNAVAILABLE,
                mode.onUnavailable(),
                mode.isLocal() ? OnUnavailable.MISS : OnUnavailable.FAIL,
                client.onUnavailable())));
        if (isLocal && modes.stream().anyMatch(mode -> mode.onUnavailable() == OnUnavailable.STALE)) {
            setup.staleMaxAge()
                    .ifPresent(age -> all.add(described("stale-max-age", Durations.compact(age), false, false)));
        }
        return all;
    }

    /** Names no key: the starter translates its own properties into these, so the application may not contain that key. */
    private Setting described(String setting, Enum<?> value, Enum<?> standard, CacheOptions.Choice choice) {
        boolean isChosen =
                ofCache(choice.ofCaches()).isPresent() || choice.ofAll().isPresent();
        return described(setting, word(value), false, value == standard && !isChosen);
    }

    private Setting described(String setting, String value, boolean isOfCache, boolean isDefault) {
        var other = isDefault ? Setting.DEFAULT : Setting.APPLICATION;
        return new Setting(setting, value, isOfCache ? "concord.client.caches." + name + "." + setting : other);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the cache has Hibernate's timestamps. */
    public static boolean isTimestamps(String cache) {
        return cache.matches(TIMESTAMPS);
    }

    private boolean isIrreplaceable() {
        return IRREPLACEABLE.matcher(name).matches();
    }

    private <T> Optional<T> ofCache(Map<String, T> byName) {
        return CachePatterns.find(byName, name);
    }

    private void ignored(String setting, String reason) {
        warn(setting + " has no effect on cache '" + name + "': " + reason);
    }

    /** Hibernate's timestamps get no warning: a correct application has defaults, and cannot exempt this cache from them. */
    private void logExemption(String fact) {
        log(name.matches(TIMESTAMPS) ? Level.INFO : Level.WARNING, fact + ": its entries cannot be computed again");
    }

    private void warn(String message) {
        log(Level.WARNING, message);
    }

    private void log(Level level, String message) {
        if (logged.add(message)) {
            LOG.log(level, message);
        }
    }
}
