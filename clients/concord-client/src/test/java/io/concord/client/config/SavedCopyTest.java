package io.concord.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedCopyTest {
    /** Written once by the release, and never again. */
    private static final Path RELEASED = Path.of("src/test/resources/golden/saved-copies/ff8d276a");

    @Test
    void the_copy_that_a_release_has_saved_is_found_and_read() {
        var copy = new SavedCopy(RELEASED, "config/shop/");

        assertThat(copy.read())
                .contains(Map.of(
                        "greeting", new ConfigEntry(" Grüß dich = #1\n\\ €", 43, ""),
                        "%prod.db/url", new ConfigEntry("jdbc:h2:mem:shop", 44, ""),
                        "empty", new ConfigEntry("", 45, "")));
    }
}
