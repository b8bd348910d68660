package io.concord.jcache.foreign;

import io.concord.cache.setup.TierSizes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.cache.expiry.ExpiryPolicy;

/**
 * The elements of Ehcache's file that describe one cache.
 *
 * @param sources the cache before its template; the first source that has a setting counts
 * @param hasTimeToLive whether a client setting overrides the expiry
 * @param ignored takes the names of the parts that have no effect
 */
record EhcacheElements(String cache, List<XmlElement> sources, boolean hasTimeToLive, Consumer<String> ignored) {
    private static final String IDENTITY_COPIER = "org.ehcache.impl.copy.IdentityCopier";
    private static final Map<String, Long> NANOS = Map.of(
            "nanos",
            1L,
            "micros",
            TimeUnit.MICROSECONDS.toNanos(1),
            "millis",
            TimeUnit.MILLISECONDS.toNanos(1),
            "seconds",
            TimeUnit.SECONDS.toNanos(1),
            "minutes",
            TimeUnit.MINUTES.toNanos(1),
            "hours",
            TimeUnit.HOURS.toNanos(1),
            "days",
            TimeUnit.DAYS.toNanos(1));
    private static final Map<String, Long> BYTES =
            Map.of("B", 1L, "kB", 1L << 10, "MB", 1L << 20, "GB", 1L << 30, "TB", 1L << 40, "PB", 1L << 50);

    /** @param copiers the file's default copiers, by the names of their types */
    EhcacheFile.Declared asCache(ClassLoader loader, Map<String, String> copiers) {
        return new EhcacheFile.Declared(
                type("key-type", loader), type("value-type", loader), settings(Optional.of(!needsCopies(copiers))));
    }

    /** A template leaves the types to {@code createCache}. It overrides storage by value only with the identity copier. */
    ForeignSettings asTemplate() {
        return settings(
                needsCopies(Map.of())
                        ? Optional.of(false)
                        : copier("value-type", Map.of()).map(IDENTITY_COPIER::equals));
    }

    static ForeignSettings switches(XmlElement element) {
        return new ForeignSettings(
                Optional.empty(),
                TierSizes.NONE,
                Optional.empty(),
                element.flag("enable-statistics"),
                element.flag("enable-management"));
    }

    private ForeignSettings settings(Optional<Boolean> byReference) {
        sources.forEach(source -> source.children().forEach(this::check));
        var switches = first("jsr107:mbeans").map(EhcacheElements::switches).orElse(ForeignSettings.NONE);
        return new ForeignSettings(
                first("expiry").flatMap(this::expiry),
                size(),
                byReference,
                switches.statistics(),
                switches.management());
    }

    private void check(XmlElement element) {
        switch (element.name()) {
            case "expiry", "resources" -> element.allowing();
            case "heap" -> element.allowing("unit");
            case "jsr107:mbeans" -> element.allowing("enable-statistics", "enable-management");
            case "key-type", "value-type" -> {
                element.allowing("serializer", "copier");
                element.attribute("serializer").ifPresent(name -> ignored.accept("the serializer " + name));
                element.attribute("copier")
                        .filter(name -> !name.startsWith("org.ehcache."))
                        .ifPresent(name -> ignored.accept("the copier " + name));
            }
            case "eviction-advisor",
                    "resilience",
                    "heap-store-settings",
                    "disk-store-settings",
                    "clustered:clustered-store" -> ignored.accept(element.toString());
            case "loader-writer" ->
                throw needsEhcache(
                        element, "remove it, and give a CacheLoader or CacheWriter of JCache to createCache");
            case "listeners" -> {
                if (!element.children().isEmpty()) {
                    throw needsEhcache(
                            element, "remove it, and register a CacheEntryListener of JCache if you need the events");
                }
            }
            default -> throw element.unknown();
        }
    }

    private IllegalArgumentException needsEhcache(XmlElement element, String advice) {
        return element.invalid("of cache '" + cache + "' names code that only Ehcache can call; " + advice);
    }

    private Optional<ExpiryPolicy> expiry(XmlElement expiry) {
        if (expiry.children().size() != 1) {
            throw expiry.invalid("must have exactly one of <ttl>, <tti> and <none>");
        }
        var rule = expiry.children().get(0).allowing("unit");
        return switch (rule.name()) {
            case "ttl" -> Optional.of(ForeignSettings.timeToLive(time(rule)));
            case "tti" -> Optional.of(ForeignSettings.timeToIdle(time(rule)));
            case "none" -> Optional.of(ForeignSettings.noExpiry());
            case "class" -> {
                if (!hasTimeToLive) {
                    throw needsEhcache(
                            expiry, "use <ttl> or <tti>, or set " + ForeignSettings.key(cache, "time-to-live"));
                }
                ignored.accept("the expiry " + rule.text());
                yield Optional.empty();
            }
            default -> throw rule.unknown();
        };
    }

    private static Duration time(XmlElement rule) {
        return Duration.ofNanos(rule.quantity(NANOS, "seconds"));
    }

    /** As in Ehcache, the {@code heap} of a template overrides even the {@code resources} of its cache. */
    private List<XmlElement> tiers() {
        return first("heap")
                .map(List::of)
                .or(() -> first("resources").map(XmlElement::children))
                .orElse(List.of());
    }

    /** A tier of unknown size can hold more than the other tiers, so the cache then has no size. */
    private TierSizes size() {
        var sizes = tiers().stream().map(this::size).toList();
        return sizes.contains(TierSizes.NONE) ? TierSizes.NONE : sizes.stream().reduce(TierSizes.NONE, TierSizes::and);
    }

    private TierSizes size(XmlElement tier) {
        if (tier.name().matches("clustered:.*|shared(Heap|Offheap|Disk)")) {
            ignored.accept(tier.toString());
            return TierSizes.NONE;
        }
        if (!tier.name().matches("heap|offheap|disk")) {
            throw tier.unknown();
        }
        boolean isHeap = tier.allowing("unit", "persistent").name().equals("heap");
        if (!isHeap) {
            ignored.accept(tier + " except for its size");
        }
        var size = isHeap && tier.attribute("unit").orElse("entries").equals("entries")
                ? TierSizes.ofEntries(tier.quantity(Map.of("entries", 1L), "entries"))
                : TierSizes.ofBytes(tier.quantity(BYTES, "B"), isHeap);
        if (size.equals(TierSizes.NONE)) {
            throw tier.invalid("is 0; it must be positive");
        }
        return size;
    }

    /** Returns whether each hit is a copy, or the entries outlive the JVM. */
    private boolean needsCopies(Map<String, String> copiers) {
        var tiers = tiers();
        return Stream.of("key-type", "value-type")
                        .flatMap(type -> copier(type, copiers).stream())
                        .anyMatch(name -> !name.equals(IDENTITY_COPIER))
                || (!tiers.isEmpty()
                        && tiers.stream().noneMatch(tier -> tier.name().matches("heap|sharedHeap")))
                || tiers.stream()
                        .anyMatch(tier -> tier.name().startsWith("clustered:")
                                || tier.flag("persistent").orElse(false));
    }

    private Optional<String> copier(String type, Map<String, String> copiers) {
        return first(type)
                .flatMap(element -> element.attribute("copier"))
                .or(() -> Optional.ofNullable(copiers.get(typeName(type))))
                .map(String::strip);
    }

    private String typeName(String type) {
        return first(type).map(XmlElement::text).filter(name -> !name.isEmpty()).orElse(Object.class.getName());
    }

    private Class<?> type(String type, ClassLoader loader) {
        var name = typeName(type);
        return load(name, loader)
                .orElseThrow(() -> first(type)
                        .orElseThrow()
                        .invalid("of cache '" + cache + "' is " + name
                                + ", which the manager's class loader cannot load; correct or remove it"));
    }

    /** Also takes names as Java source has them: {@code byte[]} and {@code java.util.Map.Entry}. */
    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        if (name.endsWith("[]")) {
            return load(name.substring(0, name.length() - 2), loader).map(Class::arrayType);
        }
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return name.contains(".")
                    ? load(name.replaceFirst("[.]([^.]*)$", "\\$$1"), loader)
                    : Stream.<Class<?>>of(
                                    byte.class,
                                    char.class,
                                    short.class,
                                    int.class,
                                    long.class,
                                    float.class,
                                    double.class,
                                    boolean.class)
                            .filter(primitive -> primitive.getName().equals(name))
                            .findFirst();
        }
    }

    private Optional<XmlElement> first(String name) {
        return sources.stream().flatMap(source -> source.child(name).stream()).findFirst();
    }
}
