package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests the commands in the operators' documents: their files exist, the chart accepts their values, and nodes answer their
 * requests.
 */
class OperationsTest {
    private static final List<String> DOCUMENTS = List.of(
            "docs/operations/operations.md",
            "docs/operations/machines.md",
            "docs/operations/containers.md",
            "docs/operations/kubernetes.md",
            "docs/operations/kubernetes-secrets.md",
            "docs/operations/troubleshooting.md",
            "docs/reference/alerts.md");
    private static final Pattern FILE = Pattern.compile("(?<![\\w/.])(?:bin|clients|deploy|liberty-config)/[\\w./-]+");
    private static final Pattern REQUEST = Pattern.compile("(?:-X (\\w+) )?\\S*?(/(?:v1|health)/[\\w/.-]+)");
    private static final Pattern MADE = Pattern.compile(
            "deploy/compose/(keys.*|\\.env)|liberty-config/\\.liberty/.*|clients/concord-cli/target/concord.jar");

    @Test
    void every_file_in_a_command_exists_or_is_created_by_an_earlier_command() throws IOException {
        var commands = commands();

        assertThat(commands).hasSizeGreaterThan(20);
        for (var command : commands) {
            for (var file :
                    FILE.matcher(command).results().map(MatchResult::group).toList()) {
                if (!MADE.matcher(file).matches()) {
                    assertThat(Project.HOME.resolve(file)).as(command).exists();
                }
            }
        }
    }

    @Test
    void the_chart_accepts_the_values_of_every_helm_command() throws IOException {
        var helm = commands().stream()
                .filter(command -> command.startsWith("helm "))
                .sorted(Comparator.comparing(command -> !command.startsWith("helm install ")))
                .toList();

        assertThat(helm).hasSizeGreaterThan(4);
        // The installation comes first, and an upgrade keeps the values of earlier commands.
        var template = ChartTest.template();
        for (var command : helm) {
            Project.matches("--set (\\S+?)=(\\S+)", command)
                    .forEach(value -> template.set(value.group(1), value.group(2)));
            for (var value : Project.matches("--set-string settings.(\\S+?)=(\\S+)", command)) {
                template.withValuesFile(settings(value.group(1), value.group(2)));
            }
            // Generating needs an API server, which ChartIT has.
            template.set("secrets.generate", "false").set("tokens.secret", "concord-tokens");
            assertThat(template.call()).as(command).contains("kind: StatefulSet");
        }
    }

    /** Writes the setting to a values file, because the library has no {@code --set-string}. */
    private static Path settings(String name, String value) throws IOException {
        var file = Project.DEPLOY.resolve("target/" + name + ".yaml");
        return Files.writeString(file, "settings: {" + name + ": \"" + value + "\"}\n");
    }

    @Test
    void every_upgrade_command_uses_the_defaults_of_the_newer_chart() throws IOException {
        assertThat(commands())
                .filteredOn(command -> command.startsWith("helm upgrade "))
                .hasSizeGreaterThan(4)
                .allMatch(command -> command.contains(" --reset-then-reuse-values"));
        assertThat(Project.text(Project.CHART.resolve("templates/NOTES.txt"))).contains(" --reset-then-reuse-values ");
    }

    @Test
    void the_upgrade_of_the_image_names_another_release_than_the_current_one() throws IOException {
        var tags = commands().stream()
                .flatMap(command -> Project.matches("image\\.tag=(\\S+)", command).stream())
                .map(tag -> tag.group(1))
                .toList();

        assertThat(tags).isNotEmpty().doesNotContain(Project.version());
    }

    @Test
    void nodes_answer_every_documented_request() throws IOException {
        var paths = new TreeMap<String, Tree>(Tree.document(Project.text(
                        Project.HOME.resolve("concord-server-war/src/main/resources/META-INF/openapi.yaml")))
                .get("paths")
                .members());
        var checked = 0;
        for (var document : DOCUMENTS) {
            for (var request : REQUEST.matcher(Project.text(Project.HOME.resolve(document)))
                    .results()
                    .toList()) {
                checked++;
                var method = request.group(1) == null ? "get" : request.group(1).toLowerCase(Locale.ROOT);
                assertThat(methods(paths, request.group(2))).as(request.group()).contains(method);
            }
        }
        assertThat(checked).isGreaterThan(20);
    }

    /** Returns the methods of the OpenAPI path that matches. Parameters in a path match any name. */
    private static List<String> methods(Map<String, Tree> paths, String path) {
        return paths.entrySet().stream()
                .filter(entry -> path.matches(entry.getKey().replaceAll("\\{\\w+}", "[^/]+")))
                .flatMap(entry -> entry.getValue().members().keySet().stream())
                .toList();
    }

    private static List<String> commands() throws IOException {
        var text = new StringBuilder();
        for (var document : DOCUMENTS) {
            text.append(Project.text(Project.HOME.resolve(document)));
        }
        return Project.matches("(?s)^ *```sh\n(.*?)^ *```", text.toString()).stream()
                .flatMap(block -> block.group(1).lines().map(String::strip))
                .toList();
    }
}
