package io.concord.settings;

import java.util.List;

/** A source of a cache's settings. The sources usually override a preset, and a preset overrides the default. */
public enum SettingSource {
    /** The configuration of {@code createCache}, or another provider's file. */
    CREATOR,
    /** The keys below {@code concord.client.caches}. */
    ONE_CACHE,
    /** Spring's {@code CacheSettings}, or the calls of another adapter. */
    FRAMEWORK,
    /** The keys directly below {@code concord.client}. */
    ALL_CACHES,
    /**
     * Spring Boot's properties for Redis or Caffeine. They count only with a preset, for the caches that Spring creates. Caffeine's layer
     * has {@code values=local}, and its size counts only for such values.
     */
    OLD_CACHE;

    /** The order for new settings. The first source wins. */
    static final List<SettingSource> USUAL = List.of(ONE_CACHE, FRAMEWORK, ALL_CACHES);

    /** The client cannot tell which caches hold sessions or rate limits, so some settings have no key for all caches. */
    static final List<SettingSource> BY_NAME = List.of(ONE_CACHE, FRAMEWORK);

    static final List<SettingSource> OF_EXPIRY = List.of(CREATOR, ONE_CACHE, FRAMEWORK, OLD_CACHE);
}
