package io.concord.spring.boot;

import io.concord.cache.adapter.FrameworkSettings;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Reads the names of caches in properties as people write them. Outside of brackets, Boot drops a colon from {@code login:codes}, and
 * splits {@code com.acme.Book}.
 */
final class CacheNames {
    private static final System.Logger LOG = System.getLogger(CacheNames.class.getName());

    /** The prefix, a name without brackets, the setting, and the index of a tag. */
    private static final Pattern PROPERTY =
            Pattern.compile("(concord[.](?:cache|client)[.]caches)[.]([^\\[\\]]+)[.]([\\w-]+)(\\[\\d+])?");

    /** The key of a line that a properties file has split at a colon in the name. */
    private static final Pattern SPLIT_KEY =
            Pattern.compile("(concord[.](?:cache|client)[.]caches)(?:[.]?\\[|[.])([^.\\]]+)");

    private static final Pattern VARIABLE = Pattern.compile("(?i)CONCORD_CACHE_CACHES_[^_]+_(.*?)(_\\d+_?)?");

    /** Empty in an application that has no caches, but only sessions or discovery. */
    private static final Set<String> SETTINGS =
            ClassUtils.isPresent("io.concord.spring.CacheSettings", CacheNames.class.getClassLoader())
                    ? Arrays.stream(CacheEntryProperties.class.getRecordComponents())
                            .map(RecordComponent::getName)
                            .map(CacheNames::uniform)
                            .collect(Collectors.toUnmodifiableSet())
                    : Set.of();

    private CacheNames() {}

    private static boolean isSetting(String name) {
        return SETTINGS.contains(uniform(name))
                || FrameworkSettings.types().keySet().stream()
                        .map(CacheNames::uniform)
                        .anyMatch(uniform(name)::equals);
    }

    private static String uniform(String setting) {
        return setting.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    static boolean needBrackets(Environment environment) {
        return listed(environment).anyMatch(CacheNames::needBrackets);
    }

    private static boolean needBrackets(EnumerablePropertySource<?> source) {
        return !(source instanceof SystemEnvironmentPropertySource)
                && Arrays.stream(source.getPropertyNames())
                        .anyMatch(name -> !bracketed(name).equals(name));
    }

    private static Stream<EnumerablePropertySource<?>> listed(Environment environment) {
        return environment instanceof ConfigurableEnvironment all
                ? all.getPropertySources().stream()
                        .flatMap(source ->
                                source instanceof EnumerablePropertySource<?> names ? Stream.of(names) : Stream.empty())
                : Stream.empty();
    }

    private static String bracketed(String property) {
        var parts = PROPERTY.matcher(property);
        return parts.matches() && !parts.group(2).matches("[\\w-]+") && isSetting(parts.group(3))
                ? parts.group(1) + "[" + parts.group(2) + "]" + property.substring(parts.end(2))
                : property;
    }

    /** Returns the sources of the environment, with such names in brackets. */
    static Iterable<ConfigurationPropertySource> sources(Environment environment) {
        listed(environment).forEach(CacheNames::refuseUnbindable);
        if (!needBrackets(environment)) {
            return ConfigurationPropertySources.get(environment);
        }
        var all = new MutablePropertySources();
        ((ConfigurableEnvironment) environment)
                .getPropertySources().stream()
                        .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                        .forEach(source -> all.addLast(
                                source instanceof EnumerablePropertySource<?> names && needBrackets(names)
                                        ? withBrackets(names)
                                        : source));
        return ConfigurationPropertySources.from(all);
    }

    private static PropertySource<?> withBrackets(EnumerablePropertySource<?> source) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (var name : source.getPropertyNames()) {
            var value = name.startsWith("concord.") ? source.getProperty(name) : null;
            if (value != null) {
                values.put(bracketed(name), OriginTrackedValue.of(value, OriginLookup.getOrigin(source, name)));
            }
        }
        return new OriginTrackedMapPropertySource(source.getName(), values);
    }

    static Binder binder(Environment environment) {
        return binder(environment, BindHandler.DEFAULT);
    }

    static Binder binder(Environment environment, BindHandler handler) {
        return new Binder(
                sources(environment),
                new PropertySourcesPlaceholdersResolver(environment),
                null,
                null,
                new NeverHandler(handler));
    }

    /** Logs or refuses the settings whose cache cannot be told. */
    static void check(Environment environment) {
        listed(environment).forEach(source -> {
            refuseUnbindable(source);
            for (var name : source.getPropertyNames()) {
                var variable = VARIABLE.matcher(name);
                if (variable.matches() && !isSetting(variable.group(1))) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            name
                                    + " has no effect: in a variable, the name of a cache ends at the first underscore. Write"
                                    + " concord.cache.caches.[NAME].SETTING=${VARIABLE} into the application's properties");
                }
                splitLine(source, name)
                        .ifPresent(remedy -> LOG.log(System.Logger.Level.WARNING, name + " has no effect. " + remedy));
            }
        });
    }

    /** Boot would fail to convert the rest of such a line to the settings of a cache, without saying why. */
    private static void refuseUnbindable(EnumerablePropertySource<?> source) {
        var names = source.getPropertyNames();
        for (var name : names) {
            var remedy = splitLine(source, name);
            if (remedy.isPresent()
                    && name.matches("concord[.]cache[.]caches[.]\\[?[\\w-]+")
                    && Arrays.stream(names).noneMatch(other -> other.startsWith(name + "."))) {
                throw new InvalidConfigurationPropertyValueException(name, source.getProperty(name), remedy.get());
            }
        }
    }

    private static Optional<String> splitLine(PropertySource<?> source, String name) {
        var key = SPLIT_KEY.matcher(name);
        var rest = key.matches() ? String.valueOf(source.getProperty(name)) : "";
        if (!rest.contains("=")) {
            return Optional.empty();
        }
        var cache = (key.group(2) + ":" + rest.substring(0, rest.indexOf('=')))
                .replace("]", "")
                .replace(":", "\\:");
        return Optional.of("A properties file ends a key at a colon. Write " + key.group(1) + "." + cache
                + rest.substring(rest.indexOf('=')));
    }
}
