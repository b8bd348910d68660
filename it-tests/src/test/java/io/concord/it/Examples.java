package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the code blocks of the documents, so that tests run them exactly as readers copy them. */
public final class Examples {
    private Examples() {}

    /**
     * Returns the code blocks of one language, in their order. Fails if the document has none.
     *
     * @param document path from the home of the project, such as {@code docs/operations/proxy.md}
     * @param language the language as written after the three backticks
     */
    public static List<String> of(String document, String language) throws IOException {
        var blocks = Pattern.compile("(?ms)^```" + Pattern.quote(language) + "\n(.*?)^```")
                .matcher(Files.readString(Runbook.file(document)))
                .results()
                .map(block -> block.group(1))
                .toList();
        if (blocks.isEmpty()) {
            throw new AssertionError(document + " has no block of " + language);
        }
        return blocks;
    }

    /** Returns the code blocks of one language, including those that are indented in a list. The result may be empty. */
    static List<String> all(String document, String language) throws IOException {
        return Pattern.compile("(?ms)^ *```" + Pattern.quote(language) + "\n(.*?)^ *```")
                .matcher(Files.readString(Runbook.file(document)))
                .results()
                .map(block -> block.group(1).strip() + "\n")
                .toList();
    }

    /** Returns the bytes of each block of {@code hex}. Two blanks separate the bytes of a line from its explanation. */
    public static List<byte[]> bytes(String document) throws IOException {
        return of(document, "hex").stream()
                .map(block -> block.lines()
                        .map(line -> line.strip().replaceFirst("  .*", "").replace(" ", ""))
                        .collect(Collectors.joining()))
                .map(HexFormat.of()::parseHex)
                .toList();
    }
}
