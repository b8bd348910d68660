package io.concord.it;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the modules in the checkout. */
public final class Modules {
    private static final Path HOME = Path.of("..").toAbsolutePath().normalize();

    private Modules() {}

    /** Returns the folder of a module, which has the name of its artifact. */
    public static Path folder(String artifact) {
        return Stream.of("", "engine", "clients", "integrations", "integrations/quarkus")
                .map(group -> HOME.resolve(group).resolve(artifact))
                .filter(folder -> Files.exists(folder.resolve("pom.xml")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no module " + artifact));
    }
}
