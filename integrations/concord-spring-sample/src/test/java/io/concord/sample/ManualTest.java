package io.concord.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests that docs/caches/spring.md describes this application. */
class ManualTest {
    private static String shown(String page, String language) throws IOException {
        var text = Files.readString(Path.of("../..", page));
        var block =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(text);
        assertThat(block.find()).as("code in %s", language).isTrue();
        return block.group(1);
    }

    /** Removes the indentation, which differs. */
    private static String stripped(String text) {
        return text.lines().map(String::strip).collect(Collectors.joining("\n"));
    }

    @Test
    void the_application_has_the_recommended_settings() throws IOException {
        assertThat(Files.readString(Path.of("src/main/resources/application.properties")))
                .contains(shown("README.md", "properties"));
    }

    @Test
    void the_manual_shows_the_dependency() throws IOException {
        var dependency = shown("docs/caches/spring.md", "xml");

        assertThat(stripped(Files.readString(Path.of("pom.xml")))).contains(stripped(dependency));
    }
}
