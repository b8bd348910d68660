package io.concord.cli.transfer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes properties, YAML, JSON or variables. It collects all entries, and writes only a text that an import reads back unchanged. */
final class TextExport implements Export {
    private final FileFormat format;
    private final ExportFile file;
    private final Map<String, String> values = new TreeMap<>();
    private long characters;

    TextExport(FileFormat format, ExportFile file) {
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
        var text = switch (format) {
            case PROPERTIES -> PropertiesText.write(values);
            case YAML -> YamlText.write(values);
            case JSON -> JsonProperties.write(values);
            case ENV -> EnvText.write(values);
            default -> throw new IllegalStateException(format + " is not a format for properties");
        };
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        var read = new HashMap<String, Optional<String>>();
        EntryFile.read(
                format, new ByteArrayInputStream(bytes), entry -> read.put(entry.key(), entry.text()), warning -> {});
        values.forEach((name, value) -> {
            if (!Optional.of(value).equals(read.get(name))) {
                var changing = values.keySet().stream()
                        .filter(one -> one.startsWith("spring.config.activate."))
                        .findFirst();
                throw new FileMistake(
                        0, FileMistake.quoted(changing.orElse(name)) + " would be read as something else");
            }
        });
        file.stream().write(bytes);
        file.finish();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
