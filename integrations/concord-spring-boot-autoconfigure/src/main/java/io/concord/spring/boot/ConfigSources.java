package io.concord.spring.boot;

import io.concord.client.config.ConfigEntry;
import io.concord.client.config.EntryProperty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.MapPropertySource;

/**
 * Turns the entries of an import into property sources: one for all profiles, and one for each active profile. The number of sources
 * does not depend on the entries, so each source merges its single entries and files as Boot would.
 */
record ConfigSources(ConfigImport resource, Map<String, ConfigEntry> entries) {
    /** The earlier ones override the later ones, as in Boot. */
    private static final List<String> EXTENSIONS = List.of(".properties", ".yml", ".yaml");

    private static final Pattern FILE = Pattern.compile("application(-[^/]+)?\\.(properties|yml|yaml)");
    /** Boot drops other characters from a name, so that different names would be equal. */
    private static final Pattern RELAXED_NAME = Pattern.compile("([\\w.-]++|\\[[^]]*+])++");

    /** Returns whether an entry is read as a file while its profile is active. */
    static boolean isFile(String name) {
        return FILE.matcher(name.replaceFirst("^%[^.]+\\.", "")).matches();
    }

    /** @throws InvalidConfigException if a file of an active profile is invalid */
    List<MapPropertySource> read() {
        return Stream.concat(Stream.of(""), resource.profiles().stream())
                .map(this::source)
                .toList();
    }

    private MapPropertySource source(String profile) {
        var marker = profile.isEmpty() ? "" : "%" + profile + ".";
        var layers = new ArrayList<Map<String, OriginTrackedValue>>();
        layers.add(singleEntries(marker));
        var names =
                profile.isEmpty() ? List.of("application") : List.of(marker + "application", "application-" + profile);
        for (var name : names) {
            for (var extension : EXTENSIONS) {
                text(name + extension)
                        .map(text -> new ConfigFile(key(name + extension), text, !extension.equals(".properties")))
                        .ifPresent(file -> layers.addAll(file.documents(resource)));
            }
        }
        text(marker + "data")
                .flatMap(text -> ConfigFile.ofData(key(marker + "data"), text))
                .ifPresent(file -> layers.addAll(file.documents(resource)));
        return new OriginTrackedMapPropertySource("concord:" + key(marker), merge(layers), true);
    }

    private String key(String name) {
        return resource.prefix() + name;
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable(entries.get(name)).map(ConfigEntry::text);
    }

    private Map<String, OriginTrackedValue> singleEntries(String marker) {
        var single = new HashMap<String, ConfigEntry>();
        entries.forEach((key, entry) -> {
            if (marker.isEmpty() ? !key.startsWith("%") : key.startsWith(marker)) {
                var name = key.substring(marker.length());
                boolean isFolderOfConsul = name.endsWith("/") && entry.value().isEmpty();
                if (!FILE.matcher(name).matches() && !isFolderOfConsul) {
                    single.put(name, entry);
                }
            }
        });
        var properties = new LinkedHashMap<String, OriginTrackedValue>();
        EntryProperty.of(single)
                .forEach((name, property) -> properties.put(
                        name,
                        OriginTrackedValue.of(property.value(), new ConfigOrigin(key(marker + property.entry())))));
        return properties;
    }

    /** Lets each layer override the later ones, also in another spelling of a name. A list replaces a whole list. */
    private static Map<String, Object> merge(List<Map<String, OriginTrackedValue>> layers) {
        var merged = new LinkedHashMap<String, Object>();
        var values = new HashMap<ConfigurationPropertyName, OriginTrackedValue>();
        var lists = new HashSet<ConfigurationPropertyName>();
        for (var layer : layers) {
            var added = new HashMap<ConfigurationPropertyName, OriginTrackedValue>();
            layer.forEach((text, value) -> {
                var name = ConfigurationPropertyName.adapt(text, '.');
                if (!RELAXED_NAME.matcher(text).matches()) {
                    merged.putIfAbsent(text, value);
                } else if (values.containsKey(name)) {
                    merged.putIfAbsent(text, values.get(name));
                } else if (!isInReplacedList(name, values.keySet(), lists)) {
                    merged.put(text, value);
                    added.put(name, value);
                }
            });
            values.putAll(added);
            added.keySet().forEach(name -> listsAbove(name, "0").forEach(lists::add));
        }
        return merged;
    }

    /** A list is replaced by its first element, or by a value with commas. */
    private static boolean isInReplacedList(
            ConfigurationPropertyName name,
            Set<ConfigurationPropertyName> values,
            Set<ConfigurationPropertyName> lists) {
        return lists.contains(name)
                || listsAbove(name, "\\d+").anyMatch(list -> lists.contains(list) || values.contains(list));
    }

    private static Stream<ConfigurationPropertyName> listsAbove(ConfigurationPropertyName name, String indexPattern) {
        return IntStream.range(1, name.getNumberOfElements())
                .filter(i -> name.getElement(i, Form.ORIGINAL).matches(indexPattern))
                .mapToObj(name::chop);
    }
}
