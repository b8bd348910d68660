package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the commands in the text of the documents, as readers copy them from sentences and tables. */
final class Advice {
    /** {@code c} is a shell function that {@code docs/operations/troubleshooting.md} defines. */
    private static final String PROGRAMS =
            "c|curl|(?:bin/)?concord|keytool|openssl|java|install|df|du|ls|grep|date|stat|find|ps|ss"
                    + "|getent|dig|iostat|systemctl|journalctl|kubectl";

    private static final Pattern COMMAND = Pattern.compile("`((?:" + PROGRAMS + ") [^`]+)`");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```.*?^```$");

    /** Commands that create servers of their own. {@link InitIT}, {@link DevCommandIT}, {@link ManualCommandsIT} and {@link ArchiveIT} run them. */
    private static final Pattern FOR_DEVELOPMENT =
            Pattern.compile(".*\\bconcord(?:\\S*\\.jar)? (?:init|demo|dev|server)\\b.*");

    /** The beginning of a command, which the reader has to complete. */
    private static final Pattern FRAGMENT = Pattern.compile("java -jar|.*….*");

    private static final Pattern FOR_KUBERNETES = Pattern.compile("kubectl .*");

    /** The command reference. Its examples lack what they need to run; {@link DocumentsTest} checks them against the program. */
    private static final String REFERENCE = "docs/reference/command-line.md";

    private Advice() {}

    /** Returns each command once, except those for development and for Kubernetes. */
    static List<String> forMachines() throws IOException {
        return all(command -> !FOR_DEVELOPMENT.matcher(command).matches()
                && !FOR_KUBERNETES.matcher(command).matches());
    }

    static List<String> forKubernetes() throws IOException {
        return all(command -> FOR_KUBERNETES.matcher(command).matches());
    }

    private static List<String> all(Predicate<String> wanted) throws IOException {
        var found = new ArrayList<String>();
        for (var document : Runbook.documents()) {
            if (!document.equals(REFERENCE)) {
                found.addAll(in(Files.readString(Runbook.file(document))));
            }
        }
        return found.stream().filter(wanted).distinct().toList();
    }

    /** Returns the commands of a text in order. A command that is broken over two lines is joined. */
    static List<String> in(String text) {
        return COMMAND.matcher(BLOCK.matcher(text).replaceAll(""))
                .results()
                .map(match -> match.group(1).replaceAll("\\s+", " "))
                .filter(FRAGMENT.asMatchPredicate().negate())
                .toList();
    }
}
