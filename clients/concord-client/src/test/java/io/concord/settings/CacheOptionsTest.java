package io.concord.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheOptionsTest {
    @ParameterizedTest
    @CsvSource({"0,0", "100,100", "100B,100", "2kb,2048", "64 MiB,67108864", "3GB,3221225472"})
    void a_size_may_have_a_unit(String text, long bytes) {
        assertThat(read("com.acme.Book.max-size", text).ofClient().ofCaches())
                .hasEntrySatisfying(
                        "com.acme.Book",
                        layer -> assertThat(layer.get(CacheSetting.MAX_SIZE)).contains(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "books.max-size,-1,such as 512KB",
        "books.max-size,99999999999TB,such as 512KB",
        "books.max-entries,1MB,positive number",
        "books.evictable,yes,true or false",
        "books.max-entrys,1,did you mean concord.client.caches.books.max-entries?",
        "default.max-entries,1,locks and configuration",
        "default.evictable,true,locks and configuration"
    })
    void a_wrong_setting_is_refused(String key, String value, String message) {
        assertThatThrownBy(() -> read(key, value)).hasMessageContaining(message);
    }

    @Test
    void the_manual_lists_each_setting_with_its_meaning_defaults_and_sources() throws IOException {
        // The starter's MetadataTest checks the settings that only Spring has.
        var rows = Files.readAllLines(Path.of("../../docs/reference/cache-settings.md")).stream()
                .dropWhile(line -> !line.startsWith("| `preset`"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.endsWith("| only Spring |"))
                .map(CacheOptionsTest::withoutLinks);

        assertThat(rows)
                .containsExactlyElementsOf(
                        CacheSetting.all().stream().map(CacheOptionsTest::row).toList());
    }

    private static String withoutLinks(String markdown) {
        return markdown.replaceAll("\\[([^\\]]+)]\\([^)]+\\)", "$1");
    }

    private static <T> String row(CacheSetting<T> setting) {
        var text = setting.type().printer().andThen(value -> "`" + value + "`");
        var ifLocal = setting.standard(true).equals(setting.standard(false))
                ? ""
                : "; " + text.apply(setting.standard(true)) + " if local";
        var sources = setting.sources().stream()
                .map(source -> source.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        return "| `%s` | %s | %s | %s | %s | %s |"
                .formatted(
                        setting,
                        setting.help(),
                        text.apply(setting.standard(false)) + ifLocal,
                        setting.inPreset(CacheSetting.LOCAL).map(text).orElse(""),
                        setting.inPreset(CacheSetting.SHARED).map(text).orElse(""),
                        sources.collect(Collectors.joining(", ")));
    }

    private CacheOptions read(String key, String value) {
        var properties = new Properties();
        properties.put("concord.client.caches." + key, value);
        return ClientSettings.read(
                        ClientSettings.DEFAULT_URI, properties, getClass().getClassLoader())
                .caches();
    }
}
