package io.concord.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Profiles;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.ClassUtils;

/** An entry that holds a whole file, in YAML or as properties. Boot's own loaders read it. */
record ConfigFile(String key, String text, boolean isYaml) {
    /** Stands for the content of a file that is not UTF-8. No decoded text has half of a surrogate pair. */
    static final String NOT_TEXT = "\uD800";

    private static final String ACTIVATE = "spring.config.activate.";
    private static final String NO_BREAK_SPACE = "\u00A0";
    private static final Pattern FIRST_LINE = Pattern.compile("(?m)^[ \\t]*+(?!#|!|---)(\\S.*)");
    private static final Pattern OF_YAML = Pattern.compile("[\\w.\"'\\[\\]-]+ *:(\\s.*)?");
    private static final Pattern OF_PROPERTIES = Pattern.compile("[\\w.\\[\\]-]+\\s*=.*");
    private static final Pattern ESCAPE_OR_NOT_ASCII = Pattern.compile("\\\\\\p{ASCII}|\\\\?(\\P{ASCII})");
    private static final Pattern POSITION = Pattern.compile("(?m)^ in '.*', (line \\d+, column \\d+):");

    /** Returns the entry {@code data} of Spring Cloud Consul as a file, if its first line is YAML or a property. */
    static Optional<ConfigFile> ofData(String key, String text) {
        var first = FIRST_LINE.matcher(text);
        var line = first.find() ? first.group(1) : "";
        boolean isYaml = OF_YAML.matcher(line).matches();
        return isYaml || OF_PROPERTIES.matcher(line).matches()
                ? Optional.of(new ConfigFile(key, text, isYaml))
                : Optional.empty();
    }

    /**
     * Returns the properties of each active document, the last document first.
     *
     * @throws InvalidConfigException if Boot would refuse the file
     */
    List<Map<String, OriginTrackedValue>> documents(ConfigImport resource) {
        var documents = new ArrayList<Map<String, OriginTrackedValue>>();
        for (var document : load()) {
            var properties = properties((EnumerablePropertySource<?>) document);
            check(properties);
            if (isActive(document, resource)) {
                documents.add(properties);
            }
        }
        Collections.reverse(documents);
        return documents;
    }

    private List<PropertySource<?>> load() {
        if (text.equals(NOT_TEXT)) {
            throw invalid("is not text in UTF-8; save it as UTF-8");
        }
        if (isYaml
                && !ClassUtils.isPresent("org.yaml.snakeyaml.Yaml", YamlPropertySourceLoader.class.getClassLoader())) {
            throw invalid("needs org.yaml:snakeyaml on the class path");
        }
        var loader = isYaml ? new YamlPropertySourceLoader() : new PropertiesPropertySourceLoader();
        try {
            return loader.load(key, new ByteArrayResource((isYaml ? text : escaped()).getBytes(UTF_8)));
        } catch (IOException | RuntimeException e) {
            throw invalid(
                    isYaml
                            ? "is not valid YAML" + problem(String.valueOf(e.getMessage()))
                            : "is not a valid properties file: \\u needs four hexadecimal digits; write a backslash as \\\\");
        } catch (StackOverflowError e) {
            throw invalid("is not valid YAML: an anchor contains itself");
        }
    }

    /** Boot reads properties as ISO 8859-1, but an entry is UTF-8. */
    private String escaped() {
        return ESCAPE_OR_NOT_ASCII.matcher(text).replaceAll(match -> {
            if (match.group(1) == null) {
                return Matcher.quoteReplacement(match.group());
            }
            var escapes = new StringBuilder();
            match.group(1).chars().forEach(unit -> escapes.append("\\\\u%04x".formatted(unit)));
            return escapes.toString();
        });
    }

    /** Returns position and cause from a message of SnakeYAML, without the lines that it quotes. */
    private String problem(String message) {
        var position = POSITION.matcher(message).results().reduce((first, second) -> second);
        var where = position.map(match -> " at " + match.group(1)).orElse("");
        if (message.contains("found duplicate key")) {
            return where + ": the key occurs twice";
        }
        if (message.contains("(TAB)")) {
            return where + ": indent with spaces instead of tabs";
        }
        if (message.contains("special characters")) {
            return where + ": it has a control character; save it as UTF-8";
        }
        if (text.contains(NO_BREAK_SPACE)) {
            return where + ": replace no-break spaces by spaces";
        }
        return where + ": check the indentation, and quote values with special characters";
    }

    private Map<String, OriginTrackedValue> properties(EnumerablePropertySource<?> document) {
        var properties = new LinkedHashMap<String, OriginTrackedValue>();
        for (var name : document.getPropertyNames()) {
            var value = document.getProperty(name);
            if (value != null && !name.startsWith(ACTIVATE)) {
                properties.put(name, OriginTrackedValue.of(value, new ConfigOrigin(key)));
            }
        }
        return properties;
    }

    private void check(Map<String, OriginTrackedValue> properties) {
        if (properties.containsKey("spring.profiles") || properties.containsKey("spring.profiles[0]")) {
            throw invalid("has spring.profiles; Spring Boot has replaced it by " + ACTIVATE + "on-profile");
        }
        if (properties.keySet().stream().anyMatch(name -> name.startsWith(NO_BREAK_SPACE))) {
            throw invalid("is indented with no-break spaces; replace them by spaces");
        }
        // Boot gives this name to a document that is a text or a list.
        if (isYaml
                && !text.contains("document")
                && properties.keySet().stream().anyMatch(name -> name.startsWith("document"))) {
            throw invalid("is not valid YAML: write each property as 'name: value', with a space after the colon");
        }
    }

    private boolean isActive(PropertySource<?> document, ConfigImport resource) {
        var binder = new Binder(ConfigurationPropertySources.from(document));
        try {
            var profiles = binder.bind(ACTIVATE + "on-profile", String[].class).orElse(new String[0]);
            var platform = binder.bind(ACTIVATE + "on-cloud-platform", CloudPlatform.class);
            return (!platform.isBound() || platform.get() == resource.platform())
                    && (profiles.length == 0 || Profiles.of(profiles).matches(resource.profiles()::contains));
        } catch (RuntimeException e) {
            throw invalid("has an invalid " + ACTIVATE + "on-profile or on-cloud-platform");
        }
    }

    private InvalidConfigException invalid(String problem) {
        return new InvalidConfigException("entry '" + key + "' " + problem);
    }

    /** Omits the text, which can have secrets. */
    @Override
    public String toString() {
        return key;
    }
}
