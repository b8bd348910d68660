package io.concord.spring.boot;

import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Properties below {@code concord.client} that {@link ConcordClientProperties} does not contain. The client gets them unchanged:
 * it refuses a misspelt name and suggests the right one, where Boot would ignore it. Environment variables are left out, because
 * the client reads them itself.
 *
 * @param ofCaches the result of {@link StarterSettings}
 */
record UnknownSettings(Properties settings, Properties ofCaches) {
    private static final ConfigurationPropertyName PREFIX =
            ConfigurationPropertyName.of(ConcordClientProperties.PREFIX);

    static UnknownSettings in(Environment environment) {
        var known = ClientKeys.all().stream().map(ConfigurationPropertyName::of).collect(Collectors.toSet());
        var settings = new Properties();
        for (var source : CacheNames.sources(environment)) {
            names(source, known).forEach(name -> put(settings, source, name, environment));
        }

        joinList("exact-keys", settings, environment);
        joinList("cache-names", settings, environment);
        return new UnknownSettings(settings, StarterSettings.in(environment));
    }

    /** The client takes one text, but YAML may give a list. */
    private static void joinList(String setting, Properties settings, Environment environment) {
        var name = PREFIX + "." + setting;
        settings.keySet()
                .removeIf(key -> key.toString().matches(PREFIX + "[.]" + setting.replace("-", "-?") + "(\\[\\d+])?"));
        Binder.get(environment).bind(name, String[].class).ifBound(list -> settings.put(name, String.join(",", list)));
    }

    private static Stream<ConfigurationPropertyName> names(
            ConfigurationPropertySource source, Set<ConfigurationPropertyName> known) {
        return source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
                        || !(source instanceof IterableConfigurationPropertySource iterable)
                ? Stream.empty()
                : iterable.stream().filter(name -> PREFIX.isAncestorOf(name) && !known.contains(name));
    }

    private static void put(
            Properties settings,
            ConfigurationPropertySource source,
            ConfigurationPropertyName name,
            Environment environment) {
        var property = source.getConfigurationProperty(name);
        if (property != null) {
            settings.putIfAbsent(key(name), environment.resolvePlaceholders(String.valueOf(property.getValue())));
        }
    }

    /** Keeps the name of a cache as it is written. Boot's own form has lower case only, and brackets. */
    private static String key(ConfigurationPropertyName name) {
        var caches = PREFIX.append("caches");
        if (!caches.isAncestorOf(name)) {
            return name.toString();
        }
        return IntStream.range(caches.getNumberOfElements(), name.getNumberOfElements())
                .mapToObj(i -> name.getElement(i, ConfigurationPropertyName.Form.ORIGINAL))
                .collect(Collectors.joining(".", caches + ".", ""));
    }
}
