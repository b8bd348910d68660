package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that {@code .ci/groups} has every long or random test once. The group {@code units} takes the unit tests that it omits. */
class LongGroupsTest {
    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"(?:long|random)\"\\)");
    private static final Pattern METHOD = Pattern.compile("(?s)@\\w*Test\\b.*?\\bvoid (\\w+)\\(");

    /** The source code of each class with a long or random test, by its simple name. */
    private static final Map<String, String> SOURCES = new HashMap<>();

    private static final Map<String, List<String>> GROUPS = new HashMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (var file : ManualLinksTest.files(Runbook.HOME)) {
            if (file.toString().matches(".*/src/test/.*\\.java")) {
                var source = Files.readString(file);
                if (source.contains("@Tag") && TAG.matcher(source).find()) {
                    SOURCES.put(file.getFileName().toString().replace(".java", ""), source);
                }
            }
        }
        for (var line : Files.readAllLines(Runbook.file(".ci/groups"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                var words = List.of(line.stripTrailing().split(" +", -1));
                GROUPS.computeIfAbsent(words.get(0), name -> new ArrayList<>()).addAll(words.subList(1, words.size()));
            }
        }
    }

    @Test
    void every_integration_test_is_in_exactly_one_group() {
        var tests =
                SOURCES.keySet().stream().filter(name -> !name.endsWith("Test")).flatMap(LongGroupsTest::tests);

        assertThat(tests)
                .isNotEmpty()
                .allSatisfy(test -> assertThat(entries().filter(test::startsWith))
                        .as("entries of .ci/groups for %s", test)
                        .hasSize(1));
    }

    @Test
    void every_entry_names_another_long_or_random_test() {
        var tests = SOURCES.keySet().stream().flatMap(LongGroupsTest::tests).toList();

        assertThat(entries())
                .doesNotHaveDuplicates()
                .allMatch(entry -> tests.stream().anyMatch(test -> test.startsWith(entry)));
    }

    @Test
    void a_group_has_either_unit_tests_or_integration_tests() {
        assertThat(GROUPS)
                .containsEntry("units", List.of())
                .containsEntry("tck", List.of())
                .containsEntry("spring-boot-3", List.of());
        assertThat(GROUPS).allSatisfy((name, entries) -> {
            assertThat(name).matches("[a-z0-9-]+");
            assertThat(String.join(" ", entries)).matches("(\\w+Test ?)*|(\\w+IT(#\\w+)? ?)+");
        });
    }

    private static Stream<String> entries() {
        return GROUPS.values().stream().flatMap(List::stream);
    }

    /** Returns the tests of a class as {@code Class#method}, or only the class if it inherits all of them. */
    private static Stream<String> tests(String name) {
        var methods = METHOD.matcher(SOURCES.getOrDefault(name, "")).results().toList();
        return methods.isEmpty() ? Stream.of(name) : methods.stream().map(method -> name + "#" + method.group(1));
    }
}
