package io.concord.spring.boot.internal.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.concord.core.protocol.properties.SpringEntries;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.ClassUtils;

/** An entry that holds a whole file, in YAML or as properties. Boot's own loaders read it. */
record ConfigFile(String text, boolean isYaml) {
    private static final String NO_BREAK_SPACE = "\u00A0";
    private static final Pattern ESCAPE_OR_NOT_ASCII = Pattern.compile("\\\\\\p{ASCII}|\\\\?(\\P{ASCII})");
    private static final Pattern POSITION = Pattern.compile("(?m)^ in '.*', (line \\d+, column \\d+):");

    /** See {@link SpringEntries.Parser}. */
    static List<Map<String, Object>> documents(String text, boolean isYaml) {
        var file = new ConfigFile(text, isYaml);
        return file.load().stream()
                .map(document -> file.properties((EnumerablePropertySource<?>) document))
                .toList();
    }

    private List<PropertySource<?>> load() {
        if (isYaml
                && !ClassUtils.isPresent("org.yaml.snakeyaml.Yaml", YamlPropertySourceLoader.class.getClassLoader())) {
            throw invalid("needs org.yaml:snakeyaml on the class path");
        }
        var loader = isYaml ? new YamlPropertySourceLoader() : new PropertiesPropertySourceLoader();
        try {
            return loader.load("entry", new ByteArrayResource((isYaml ? text : escaped()).getBytes(UTF_8)));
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

    private Map<String, Object> properties(EnumerablePropertySource<?> document) {
        var properties = new LinkedHashMap<String, Object>();
        for (var name : document.getPropertyNames()) {
            properties.computeIfAbsent(name, document::getProperty);
        }
        // Boot gives this name to a document that is a text or a list.
        if (isYaml
                && !text.contains("document")
                && properties.keySet().stream().anyMatch(name -> name.startsWith("document"))) {
            throw invalid("is not valid YAML: write each property as 'name: value', with a space after the colon");
        }
        return properties;
    }

    /** Takes no cause, because parsers quote their input. */
    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(problem);
    }

    /** Omits the text, which can have secrets. */
    @Override
    public String toString() {
        return isYaml ? "YAML" : "properties";
    }
}
