package io.concord.cli.transfer;

import io.concord.core.protocol.properties.Activation;
import io.concord.core.protocol.properties.SpringEntries;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes properties, YAML, JSON or variables. It collects all entries, and writes only a text that an import reads back unchanged. */
final class TextExport implements Export {
    private static final int WARNINGS_MAX = 20;
    private static final Pattern JSON_LITERAL = Pattern.compile("true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");
    /** The texts that YAML and JSON read as a boolean or a number, and that they print in the same way. */
    private static final Pattern LITERAL = Pattern.compile(
            "true|false|0|-?[1-9]\\d{0,18}|-?(0(?!\\.0{3}|\\.0$)|[1-9]\\d{0,6})\\.(0|\\d{0,7}[1-9])|0\\.0");

    private final FileFormat format;
    private final ExportFile file;
    private final Map<String, String> values = new TreeMap<>();
    private final Style style;
    private final Consumer<String> warnings;
    private long characters;

    /**
     * The form of the text.
     *
     * @param hasDocuments whether each profile gets a document, as Spring Boot reads it
     * @param isTyped whether numbers and booleans have no quotes
     */
    record Style(boolean hasDocuments, boolean isTyped) {}

    TextExport(FileFormat format, ExportFile file, Style style, Consumer<String> warnings) {
        this.style = style;
        this.warnings = warnings;
        this.format = format;
        this.file = file;
    }

    @Override
    public void add(String name, FileEntry entry) {
        var text = entry.text()
                .orElseThrow(
                        () -> new FileMistake(0, "the value of " + FileMistake.quoted(entry.key()) + " is not text"));
        characters += (long) name.length() + text.length();
        if (characters > TextInput.CHARACTERS_MAX) {
            throw new FileMistake(0, "they have more than " + TextInput.CHARACTERS_MAX + " characters");
        }
        values.put(name, text);
    }

    @Override
    public void finish() throws IOException {
        var texts = new ArrayList<String>();
        for (var document : documents()) {
            texts.add(write(document));
        }
        var text = String.join(format == FileFormat.YAML ? "---\n" : "#---\n", texts);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        var read = new HashMap<String, Optional<String>>();
        var properties = new PropertySet(warning -> {});
        EntryFile.read(
                format, new ByteArrayInputStream(bytes), entry -> read.put(entry.key(), entry.text()), properties);
        values.forEach((name, value) -> {
            if (!Optional.of(value).equals(read.get(name))) {
                var changing =
                        values.keySet().stream().filter(Activation::isCondition).findFirst();
                throw new FileMistake(
                        0, FileMistake.quoted(changing.orElse(name)) + " would be read as something else");
            }
        });
        file.stream().write(bytes);
        file.finish();
        properties.rivalry().ifPresent(warnings);
        warnOfDifferences();
    }

    private Collection<Map<String, String>> documents() {
        var documents = new TreeMap<String, Map<String, String>>();
        values.forEach((name, value) -> {
            var profile = style.hasDocuments() ? ProfileNames.ofProperty(name) : "";
            documents
                    .computeIfAbsent(profile, none -> new TreeMap<>(new Activation(List.of(profile), "").properties()))
                    .put(name.substring(SpringEntries.marker(profile).length()), value);
        });
        return documents.isEmpty() ? List.of(values) : documents.values();
    }

    private String write(Map<String, String> document) throws IOException {
        return switch (format) {
            case PROPERTIES -> PropertiesFile.write(document);
            case YAML -> YamlText.write(typed(document));
            case JSON -> JsonProperties.write(typed(document));
            case ENV -> EnvText.write(document);
            default -> throw new IllegalStateException(format + " is not a format for properties");
        };
    }

    private Map<String, Object> typed(Map<String, String> document) {
        var typed = new TreeMap<String, Object>();
        document.forEach((name, text) ->
                typed.put(name, style.isTyped() && LITERAL.matcher(text).matches() ? literal(text) : text));
        return typed;
    }

    private static Object literal(String text) {
        if (Character.isLetter(text.charAt(0))) {
            return Boolean.valueOf(text);
        }
        return text.contains(".") ? new BigDecimal(text) : new BigInteger(text);
    }

    private void warnOfDifferences() {
        var profiles = values.keySet().stream()
                .map(ProfileNames::ofProperty)
                .filter(profile -> !profile.isEmpty())
                .distinct()
                .toList();
        if (!style.hasDocuments() && !profiles.isEmpty()) {
            warnings.accept("Spring Boot ignores names with '%' in a file, so it loses these profiles: "
                    + ConfigDirectory.some(profiles)
                    + ". For Boot, export yaml or properties with --profile-documents");
        }
        if (format == FileFormat.JSON) {
            var quoted = values.entrySet().stream()
                    .filter(one -> JSON_LITERAL.matcher(one.getValue()).matches()
                            && !(style.isTyped()
                                    && LITERAL.matcher(one.getValue()).matches()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (!quoted.isEmpty()) {
                warnings.accept("entries are text, so these numbers or booleans are written as strings: "
                        + ConfigDirectory.some(quoted)
                        + (style.isTyped()
                                ? ". Without quotes, a reader could change their digits"
                                : ". --typed writes them without quotes"));
            }
        } else if (format.isOfSpring()) {
            values.entrySet().stream()
                    .flatMap(one -> Meaning.difference(
                            one.getKey()
                                    .substring(SpringEntries.marker(ProfileNames.ofProperty(one.getKey()))
                                            .length()),
                            one.getValue())
                            .stream())
                    .limit(WARNINGS_MAX)
                    .forEach(warnings);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
