package io.concord.settings;

import static io.concord.settings.SettingSource.ALL_CACHES;
import static io.concord.settings.SettingSource.BY_NAME;
import static io.concord.settings.SettingSource.CREATOR;
import static io.concord.settings.SettingSource.FRAMEWORK;
import static io.concord.settings.SettingSource.OF_EXPIRY;
import static io.concord.settings.SettingSource.OLD_CACHE;
import static io.concord.settings.SettingSource.ONE_CACHE;
import static io.concord.settings.SettingSource.USUAL;
import static io.concord.settings.SettingType.BYTES;
import static io.concord.settings.SettingType.COUNT;
import static io.concord.settings.SettingType.FLAG;
import static io.concord.settings.SettingType.NEVER;
import static io.concord.settings.SettingType.TIME;
import static io.concord.settings.SettingType.words;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A setting of caches. Its constant is enough for the client's keys, Spring's settings and the effective settings of a cache. Tests
 * compare the constants with the manual and with Spring Boot's metadata.
 */
public final class CacheSetting<T> {
    public static final String LOCAL = "local";
    public static final String SHARED = "shared";

    private static final List<CacheSetting<?>> ALL = new ArrayList<>();

    public static final CacheSetting<String> PRESET = declare("preset", words(LOCAL, SHARED, "none"), "none", USUAL)
            .help(
                    "`local`: caches like Caffeine; `shared`: caches like Redis; `none` (default): the defaults of this table. Every single setting overrides a preset");

    public static final CacheSetting<Boolean> ENABLE_STATISTICS = declare(
                    "enable-statistics", FLAG, false, List.of(ALL_CACHES))
            .preset(LOCAL, true)
            .preset(SHARED, true)
            .help(
                    "`true` (default with the preset): all caches count hits and misses; `false` (default otherwise): the configuration of each cache decides");

    public static final CacheSetting<String> VALUES = declare("values", words(SHARED, LOCAL), SHARED, USUAL)
            .preset(LOCAL, LOCAL)
            .preset(SHARED, SHARED)
            .help(
                    "where cached methods and Hibernate keep their results: in the cluster (`shared`, the default), or in each instance (`local`)");

    public static final CacheSetting<String> ON_UNAVAILABLE = declare(
                    "on-unavailable", words("fail", "rollback", "miss", "stale"), "fail", USUAL)
            .ifLocal("miss")
            .preset(LOCAL, "miss")
            .preset(SHARED, "fail")
            .help(
                    "what cached methods and Hibernate do in an outage: `fail` (default if shared), run the method (`miss`, default if local), run it but refuse changes (`rollback`), or answer from memory (`stale`)");

    public static final CacheSetting<Duration> STALE_MAX_AGE = declare("stale-max-age", TIME, NEVER, USUAL)
            .help(
                    "how long `stale` uses a value after it was last known to be current, such as `5s`; by default without a limit");

    public static final CacheSetting<String> PUT_AFTER_MISS = declare(
                    "put-after-miss", words("change", "load"), "change", USUAL)
            .help(
                    "whether a direct `put` that follows a miss of a local value may be a `change` (default), or is always a `load`");

    public static final CacheSetting<String> CONTENTS = declare(
                    "contents", words("visible", "private"), "visible", USUAL)
            .preset(LOCAL, "private")
            .help(
                    "whether callers that may read a cache can look at its local keys and values: `visible` (default) or `private`");

    public static final CacheSetting<NearSettings.Mode> NEAR_CACHE = declare(
                    "near-cache",
                    SettingType.oneOf(NearSettings.Mode.class, List.of(NearSettings.Mode.values())),
                    NearSettings.Mode.OFF,
                    USUAL)
            .preset(SHARED, NearSettings.Mode.COHERENT)
            .help("what `get` may read from the client's memory: nothing (`off`, the default), values that the "
                    + "cluster confirms as unchanged (`validated`: linearizable, saves bytes), values of "
                    + "limited age (`bounded`: saves requests), or values that the cluster recalls before they "
                    + "change (`coherent`: linearizable, saves requests)");

    public static final CacheSetting<Boolean> SHARE_VALUES = declare("share-values", FLAG, false, BY_NAME);

    public static final CacheSetting<Duration> TIME_TO_LIVE =
            declare("time-to-live", TIME, NEVER, OF_EXPIRY).preset(LOCAL, Duration.ofHours(1));

    public static final CacheSetting<Duration> TIME_TO_IDLE = declare("time-to-idle", TIME, NEVER, OF_EXPIRY);

    public static final CacheSetting<Duration> REFRESH_AFTER = declare("refresh-after", TIME, NEVER, USUAL)
            .help(
                    "the age of a local value after which one caller of its cached method loads it again, such as `1m`; by default never");

    public static final CacheSetting<Boolean> EVICTABLE =
            declare("evictable", FLAG, false, BY_NAME).ifLocal(true).preset(SHARED, false);

    /** For local values, 0 stands for {@link ClientKey#NEAR_CACHE_ENTRIES_MAX}. */
    public static final CacheSetting<Long> MAX_ENTRIES =
            declare("max-entries", COUNT, 0L, List.of(ONE_CACHE, FRAMEWORK, OLD_CACHE));

    public static final CacheSetting<Long> MAX_SIZE = declare("max-size", BYTES, 0L, BY_NAME);

    public static final CacheSetting<Boolean> STORE_BY_VALUE =
            declare("store-by-value", FLAG, true, List.of(ONE_CACHE, CREATOR));

    private final String name;
    private final SettingType<T> type;
    private final T standard;
    private final List<SettingSource> sources;

    // Only the declaration of a constant changes these fields.
    private final Map<String, T> presets = new HashMap<>();
    private T standardIfLocal;
    private String help = "";

    private CacheSetting(String name, SettingType<T> type, T standard, List<SettingSource> sources) {
        this.name = name;
        this.type = type;
        this.standard = standard;
        this.standardIfLocal = standard;
        this.sources = sources;
    }

    private static <T> CacheSetting<T> declare(
            String name, SettingType<T> type, T standard, List<SettingSource> sources) {
        var setting = new CacheSetting<>(name, type, standard, sources);
        ALL.add(setting);
        return setting;
    }

    private CacheSetting<T> ifLocal(T value) {
        standardIfLocal = value;
        return this;
    }

    private CacheSetting<T> preset(String preset, T value) {
        presets.put(preset, value);
        return this;
    }

    /** Describes the key for all caches, in Markdown. */
    private CacheSetting<T> help(String text) {
        help = text;
        return this;
    }

    public static List<CacheSetting<?>> all() {
        return Collections.unmodifiableList(ALL);
    }

    /** Returns the settings that a source can give. */
    public static List<CacheSetting<?>> of(SettingSource source) {
        return ALL.stream().filter(setting -> setting.sources.contains(source)).toList();
    }

    public String name() {
        return name;
    }

    public SettingType<T> type() {
        return type;
    }

    /** Returns the default for local or shared values. */
    public T standard(boolean isLocal) {
        return isLocal ? standardIfLocal : standard;
    }

    public Optional<T> inPreset(String preset) {
        return Optional.ofNullable(presets.get(preset));
    }

    /** Returns the sources that can give this setting. The first one that does so wins. */
    public List<SettingSource> sources() {
        return sources;
    }

    Optional<ClientKey> keyOfAll() {
        return sources.contains(ALL_CACHES)
                ? Optional.of(new ClientKey("concord.client." + name, help))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return name;
    }
}
