package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A test of a release that may fail against this build.
 *
 * @param test a class, or {@code Class#method}
 * @param reason words of the row in {@code upgrading.md} that describes the change, or {@link #INTERNAL}
 */
record AcceptedFailure(String release, String test, String reason) {
    static final Path LIST = Path.of("src/test/resources/released/accepted-failures.txt");

    /** Begins the reason of a test that depends on something that programs cannot use. */
    static final String INTERNAL = "internal:";

    static List<AcceptedFailure> all() throws IOException {
        return Files.readAllLines(LIST).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" +", 3))
                .map(words -> new AcceptedFailure(words[0], words[1], words[2]))
                .toList();
    }

    static List<AcceptedFailure> of(String release) throws IOException {
        return all().stream().filter(each -> each.release.equals(release)).toList();
    }

    boolean covers(String failed) {
        return failed.equals(test) || failed.startsWith(test + "#") || failed.startsWith(test + "$");
    }
}
