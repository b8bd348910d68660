package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.TaggedValueCodec;
import io.concord.core.model.Key;
import io.concord.core.model.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every later release must find and read stored data. {@code -Drewrite=true} writes the files anew. */
class GoldenTest {
    private static final Path GOLDEN = Path.of("src", "test", "resources", "golden");
    private static final SerialSettings SETTINGS = SerialSettings.defaults().withFilter("io.concord.jcache.codec.*");

    @Test
    void keys_are_written_as_in_earlier_releases() throws IOException {
        var codec = new Codecs(GoldenTest.class.getClassLoader(), SETTINGS).keys(Object.class);
        var written = new TreeMap<String, String>();
        Samples.keys()
                .forEach((name, key) -> written.put(name, codec.encode(key).text()));

        compare("keys.txt", written);
    }

    @Test
    void keys_of_earlier_releases_are_read() throws IOException {
        var codec = new Codecs(GoldenTest.class.getClassLoader(), SETTINGS).keys(Object.class);
        var keys = Samples.keys();

        var frozen = lines("keys.txt");

        assertThat(frozen).hasSameSizeAs(keys);
        frozen.forEach(
                (name, text) -> assertThat(codec.decode(new Key(text))).as(name).isEqualTo(keys.get(name)));
    }

    @Test
    void values_are_written_as_in_earlier_releases() throws IOException {
        var codec = new Codecs(GoldenTest.class.getClassLoader(), SETTINGS).values(Object.class);
        var written = new TreeMap<String, String>();
        Samples.values()
                .forEach((name, value) -> written.put(
                        name, HexFormat.of().formatHex(codec.encode(value).toByteArray())));

        compare("values.txt", written);
    }

    @Test
    void values_of_earlier_releases_are_read() throws IOException {
        var codec = new Codecs(GoldenTest.class.getClassLoader(), SETTINGS).values(Object.class);
        var values = Samples.values();

        var frozen = lines("values.txt");

        assertThat(frozen).hasSameSizeAs(values);
        frozen.forEach((name, hex) -> assertThat(
                        codec.decode(Value.of(HexFormat.of().parseHex(hex), TaggedValueCodec.CONTENT_TYPE)))
                .as(name)
                .isEqualTo(values.get(name)));
    }

    @Test
    void values_by_fields_and_compressed_values_are_read() throws IOException {
        var loader = GoldenTest.class.getClassLoader();
        var codec = new Codecs(loader, SETTINGS).values(Object.class);
        var value = List.of(
                Optional.of(new EverydayValuesTest.Price(7)),
                new EverydayValuesTest.Person("alice"),
                EverydayValuesTest.None.INSTANCE);
        // The bytes that zlib writes depend on its version.
        var compressed = Value.of(HexFormat.of().parseHex("25789c2b4ea4030000a7a72658"), TaggedValueCodec.CONTENT_TYPE);

        compare(
                "values-by-fields.txt",
                Map.of("list", HexFormat.of().formatHex(codec.encode(value).toByteArray())));
        assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
        assertThat(codec.decode(compressed)).isEqualTo("a".repeat(100));
    }

    private static void compare(String file, Map<String, String> actual) throws IOException {
        var text = actual.entrySet().stream()
                .map(line -> line.getKey() + " " + line.getValue() + "\n")
                .collect(Collectors.joining());
        if (Boolean.getBoolean("rewrite")) {
            Files.createDirectories(GOLDEN);
            Files.writeString(GOLDEN.resolve(file), text);
        }
        assertThat(text).as(file).isEqualTo(Files.readString(GOLDEN.resolve(file)));
    }

    private static Map<String, String> lines(String file) throws IOException {
        try (var lines = Files.lines(GOLDEN.resolve(file))) {
            return lines.map(line -> line.split(" ", 2)).collect(Collectors.toMap(line -> line[0], line -> line[1]));
        }
    }
}
