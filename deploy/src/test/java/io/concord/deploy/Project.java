package io.concord.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Paths and contents of the project's files. */
final class Project {
    static final Path HOME = Path.of("..").toAbsolutePath().normalize();
    static final Path DEPLOY = HOME.resolve("deploy");
    static final Path CHART = DEPLOY.resolve("helm/concord");
    static final Path MANIFESTS = DEPLOY.resolve("kubernetes/base/concord.yaml");
    static final Path COMPOSE = DEPLOY.resolve("compose/compose.yaml");
    static final Path CONTAINERFILE = DEPLOY.resolve("container/Containerfile");
    static final Path SERVER_XML = HOME.resolve("liberty-config/src/main/liberty/config/server.xml");

    private static final String VARIABLE = "^(?:ENV| {3}) (\\w+)=(\\S+)";

    private Project() {}

    static String text(Path file) throws IOException {
        return Files.readString(file);
    }

    static List<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .toList();
    }

    /** Returns the environment variables that the image sets. */
    static Map<String, String> imageEnvironment() {
        try {
            return matches(VARIABLE, text(CONTAINERFILE)).stream()
                    .collect(Collectors.toMap(variable -> variable.group(1), variable -> variable.group(2)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the version of the product, which is also that of its archive, its image and its chart. */
    static String version() throws IOException {
        return matches("^ {2}(?:<version>| {2}<revision>)(\\d[^<]*)<", text(HOME.resolve("pom.xml")))
                .get(0)
                .group(1);
    }
}
