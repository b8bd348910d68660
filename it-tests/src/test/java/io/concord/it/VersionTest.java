package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The documents name the libraries with the version of the root pom. {@code ChartTest} checks archive, image and chart. */
class VersionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<artifactId>concord-[a-z0-9-]+</artifactId>\\s*<version>(\\d[^<]*)",
                "io\\.concord:concord-[a-z0-9-]+:(\\d[\\w.-]*)",
                "concord-[a-z-]+-(\\d+\\.[\\w.-]+)\\.jar"
            })
    void dependencies_and_jars_have_the_version_of_the_build(String pattern) throws IOException {
        var version = all("<revision>(.*)</revision>", Runbook.file("pom.xml")).get(0);

        var found = new ArrayList<String>();
        for (var document : DocumentsTest.documents()) {
            all(pattern, document).forEach(named -> found.add(document + " names " + named));
        }

        assertThat(found).isNotEmpty().allMatch(place -> place.endsWith(" " + version), "version " + version);
    }

    private static List<String> all(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
