package io.concord.server.http.console;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.server.config.ConsoleSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One file of the console.
 *
 * @param gzip whether the bytes are compressed
 * @param immutable whether the name has a hash of the content, so that browsers may keep the file
 */
// Justification: the bytes are only written to a response, and never compared.
@SuppressWarnings("ArrayRecordComponent")
record ConsoleFile(byte[] bytes, String type, boolean gzip, boolean immutable) {
    /** Where the jar of concord-console has the files. */
    private static final String DIRECTORY = "/io/concord/console/";

    private static final String ASSETS = "assets/";

    /** Has no other slash and no escapes, so a name cannot leave the directory. */
    private static final Pattern NAME = Pattern.compile("(?:" + ASSETS + ")?[\\w.-]{1,200}\\.(\\w{1,8})");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "txt", "text/plain;charset=utf-8",
            "svg", "image/svg+xml");

    /**
     * Reads a file from the class path; empty if the console has none with this name.
     *
     * @param gzip whether to prefer the compressed copy
     */
    static Optional<ConsoleFile> read(String name, boolean gzip) throws IOException {
        var parts = NAME.matcher(name);
        var type = parts.matches() ? TYPES.get(parts.group(1)) : null;
        if (type == null) {
            return Optional.empty();
        }
        try (var in = ConsoleFile.class.getResourceAsStream(DIRECTORY + name + (gzip ? ".gz" : ""))) {
            if (in != null) {
                return Optional.of(new ConsoleFile(in.readAllBytes(), type, gzip, name.startsWith(ASSETS)));
            }
        }
        return gzip ? read(name, false) : Optional.empty();
    }

    /** Returns the file that tells the console how users log in. */
    static ConsoleFile of(ConsoleSettings settings) {
        var json = JSON.createObjectBuilder();
        settings.provider().ifPresent(provider -> {
            var described = JSON.createObjectBuilder()
                    .add("issuer", provider.issuer())
                    .add("clientId", provider.clientId())
                    .add("scope", provider.scope());
            provider.audience().ifPresent(audience -> described.add("audience", audience));
            json.add("provider", described);
        });
        return new ConsoleFile(
                json.build().toString().getBytes(StandardCharsets.UTF_8), "application/json", false, false);
    }
}
