package io.concord.settings;

import io.concord.core.model.Namespace;
import io.concord.core.protocol.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Says how caches are opened. Eviction has no default for all caches, because the client cannot tell which of them hold sessions or
 * rate limits. The keys of the maps are the names of caches.
 *
 * @param reopens whether a cache whose namespace was deleted creates it again
 * @param prefix of the namespace of each cache; may be empty
 * @param preset {@code LOCAL} or {@code NONE}; empty if the application has not chosen
 * @param statistics whether all caches count; empty if the preset decides
 */
public record CacheOptions(
        Map<String, Boolean> evictable,
        Map<String, Long> maxEntries,
        Map<String, Long> maxBytes,
        boolean reopens,
        Choice values,
        Choice onUnavailable,
        Choice staleMaxAge,
        Choice contents,
        Choice putAfterMiss,
        Map<String, Boolean> storeByValue,
        String prefix,
        Optional<String> preset,
        Optional<Boolean> statistics) {
    public static final CacheOptions STANDARD = of(SettingSources.none(), false);

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,18}) ?(?:([KMGT])I?B|B)?");

    /** A setting for all caches and for single ones. Its value is one of a few words, in upper case, or a duration in ISO 8601. */
    public record Choice(Optional<String> ofAll, Map<String, String> ofCaches) {
        static Choice of(SettingSources sources, ClientKey key, String... words) {
            var rule = "it must be " + String.join(" or ", words);
            Function<String, Optional<String>> parser = text -> Arrays.stream(words)
                    .filter(text::equalsIgnoreCase)
                    .findFirst()
                    .map(word -> word.toUpperCase(Locale.ROOT));
            return of(sources, key, parser, rule);
        }

        private static Choice of(
                SettingSources sources, ClientKey key, Function<String, Optional<String>> parser, String rule) {
            var found = sources.anywhere(key);
            var ofAll = found.flatMap(given -> parser.apply(given.value().toString()));
            if (found.isPresent() && ofAll.isEmpty()) {
                sources.report(found.get().place() + " is '" + found.get().value() + "'; " + rule);
            }
            return new Choice(ofAll, sources.ofCaches(key.key().replace("concord.client.", ""), parser, rule));
        }

        /** Returns whether the word is set for any cache. */
        public boolean has(String word) {
            return ofAll.equals(Optional.of(word)) || ofCaches.containsValue(word);
        }
    }

    static CacheOptions of(SettingSources sources, boolean reopens) {
        var options = new CacheOptions(
                sources.ofCaches("evictable", CacheOptions::flag, "it must be true or false"),
                sources.ofCaches("max-entries", CacheOptions::count, "it must be a positive number, or 0 for no limit"),
                sources.ofCaches(
                        "max-size",
                        CacheOptions::bytes,
                        "it must be a size such as 512KB, 64MB or 1GB, or 0 for no limit"),
                reopens,
                Choice.of(sources, ClientKey.VALUES, "shared", "local"),
                Choice.of(sources, ClientKey.ON_UNAVAILABLE, "fail", "rollback", "miss", "stale"),
                Choice.of(
                        sources,
                        ClientKey.STALE_MAX_AGE,
                        CacheOptions::age,
                        "it must be at least 1 ms: " + Durations.EXAMPLES),
                Choice.of(sources, ClientKey.CONTENTS, "visible", "private"),
                Choice.of(sources, ClientKey.PUT_AFTER_MISS, "change", "load"),
                sources.ofCaches("store-by-value", CacheOptions::flag, "it must be true or false"),
                prefix(sources),
                Choice.of(sources, ClientKey.PRESET, "local", "none").ofAll(),
                Choice.of(sources, ClientKey.ENABLE_STATISTICS, "true", "false")
                        .ofAll()
                        .map(Boolean::valueOf));
        var name = Namespace.DEFAULT.name();
        if (options.evictable.getOrDefault(name, false)
                || options.maxEntries.getOrDefault(name, 0L) > 0
                || options.maxBytes.getOrDefault(name, 0L) > 0) {
            sources.report(
                    "concord.client.caches.default cannot be evictable or have a size, because that namespace has"
                            + " locks and configuration; give the cache another name");
        }
        return options;
    }

    /** Returns whether {@link LocalPreset} applies. */
    public boolean hasPreset() {
        return preset.equals(Optional.of("LOCAL"));
    }

    /** Returns a value of {@link LocalPreset} if the preset applies. */
    public <T> Optional<T> ofPreset(T value) {
        return hasPreset() ? Optional.of(value) : Optional.empty();
    }

    /** Returns the word of {@code values} for the caches that have no setting of their own. */
    public Optional<String> defaultValues() {
        return values.ofAll().or(() -> ofPreset(LocalPreset.VALUES));
    }

    public boolean isLocalByDefault() {
        return defaultValues().equals(Optional.of("LOCAL"));
    }

    public boolean enablesStatistics() {
        return statistics.or(() -> ofPreset(LocalPreset.STATISTICS)).orElse(false);
    }

    private static String prefix(SettingSources sources) {
        var found = sources.anywhere(ClientKey.CACHE_PREFIX);
        var prefix = found.map(given -> given.value().toString()).orElse("");
        if (found.isPresent() && !prefix.matches("[\\p{L}\\p{N}._/-]{1,50}")) {
            sources.report(found.get().place() + " is '" + prefix
                    + "'; it must have up to 50 letters, digits and the characters . _ / -, such as shop.");
        }
        return prefix;
    }

    static Optional<Boolean> flag(String text) {
        return Optional.of(text)
                .filter(given -> given.matches("(?i)true|false"))
                .map(Boolean::valueOf);
    }

    private static Optional<String> age(String text) {
        return Durations.parse(text)
                .filter(age -> age.compareTo(Duration.ofMillis(1)) >= 0)
                .map(Duration::toString);
    }

    private static Optional<Long> count(String text) {
        return Optional.of(text).filter(given -> given.matches("[0-9]{1,18}")).map(Long::valueOf);
    }

    /** A kilobyte has 1024 bytes, as in Spring. */
    private static Optional<Long> bytes(String text) {
        var size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int shift = size.group(2) == null ? 0 : 10 * (1 + "KMGT".indexOf(size.group(2)));
        return count(size.group(1))
                .filter(number -> number <= (Long.MAX_VALUE >> shift))
                .map(number -> number << shift);
    }
}
