package io.concord.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryPropertyTest {
    private static Map<String, EntryProperty> properties(String... namesAndValues) {
        var entries = new LinkedHashMap<String, ConfigEntry>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            entries.put(namesAndValues[i], new ConfigEntry(namesAndValues[i + 1], 1, "alice"));
        }
        return EntryProperty.of(entries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret", "s3cret\n", "s3cret\r\n", "\uFEFFs3cret", "\uFEFFs3cret\r\n"})
    void a_value_of_one_line_has_no_line_end_and_no_byte_order_mark(String stored) {
        assertThat(properties("password", stored)).containsEntry("password", new EntryProperty("password", "s3cret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " s3cret\t ", "BEGIN\nkey\nEND\n", "BEGIN\r\nEND\r\n", "s3cret\n\n", "\ns3cret"})
    void spaces_and_several_lines_stay(String stored) {
        assertThat(properties("key", stored)).containsEntry("key", new EntryProperty("key", stored));
    }

    @Test
    void an_empty_line_is_an_empty_value() {
        assertThat(properties("banner", "\n")).containsEntry("banner", new EntryProperty("banner", ""));
    }

    @Test
    void a_name_with_slashes_also_counts_with_dots() {
        assertThat(properties("database/url", "h2", "%prod.database/pool/size", "8", "hosts[0]/name", "a"))
                .containsEntry("database.url", new EntryProperty("database/url", "h2"))
                .containsOnlyKeys(
                        "database/url",
                        "database.url",
                        "%prod.database/pool/size",
                        "%prod.database.pool.size",
                        "hosts[0]/name",
                        "hosts[0].name");
    }

    @Test
    void the_dotted_entry_overrides_the_one_with_slashes_in_any_order() {
        assertThat(properties("database/url", "slash", "database.url", "dot"))
                .isEqualTo(properties("database.url", "dot", "database/url", "slash"))
                .containsEntry("database.url", new EntryProperty("database.url", "dot"))
                .containsEntry("database/url", new EntryProperty("database/url", "slash"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cors[/api/**].origins", "roles.\"/api/*\".allowed", "database/", "/url", "a//b", "paths./api"})
    void slashes_in_the_key_of_a_map_and_around_an_empty_part_stay(String name) {
        assertThat(properties(name, "value")).containsOnlyKeys(name);
    }

    @Test
    void the_text_of_a_file_keeps_its_line_ends() {
        assertThat(new ConfigEntry("\uFEFFcountry=DE\r\n", 1, "alice").text()).isEqualTo("country=DE\r\n");
    }

    @Test
    void a_property_does_not_print_its_value() {
        assertThat(new EntryProperty("password", "s3cret").toString()).isEqualTo("entry password");
    }
}
