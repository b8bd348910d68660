package io.concord.cli.flags;

import io.concord.cli.console.InputFile;
import io.concord.cli.console.NodeLimits;
import io.concord.core.flags.Document;
import io.concord.core.format.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Reads a file of JSON or YAML as people save it. */
final class SavedDocument {
    private static final Pattern YAML_NAME = Pattern.compile("(?i).*\\.ya?ml");
    private static final Pattern JSON_BEGINNING = Pattern.compile("[\\s\\h]*[{\\[/]");

    private SavedDocument() {}

    static Document read(InputFile file) {
        return of(bytes(file), file.name());
    }

    static byte[] bytes(InputFile file) {
        try {
            return file.bytes(NodeLimits.BODY_BYTES_MAX, "for a file of flags");
        } catch (IOException e) {
            throw file.unreadable("the flags", e);
        }
    }

    /** @param name of the file. Unless it ends in {@code .json}, {@code .yaml} or {@code .yml}, the text shows its format */
    static Document of(byte[] bytes, String name) {
        String text;
        try {
            text = SavedText.decode(bytes);
        } catch (IOException e) {
            var replaced = new String(bytes, StandardCharsets.UTF_8);
            long line = replaced.substring(0, replaced.indexOf('\uFFFD') + 1)
                    .lines()
                    .count();
            return Document.broken((int) Math.max(1, line), String.valueOf(e.getMessage()));
        }
        if (text.isBlank()) {
            return Document.broken(1, "the file is empty");
        }
        if (text.indexOf(0) >= 0) {
            return Document.broken(1, "the file is binary, or UTF-16 without a byte-order mark; save it as UTF-8");
        }
        boolean isJson = name.endsWith(".json") || JSON_BEGINNING.matcher(text).lookingAt();
        return isJson && !YAML_NAME.matcher(name).matches() ? Document.ofJson(text) : new YamlReader().read(text);
    }
}
