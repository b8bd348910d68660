package io.concord.cli.dev.container;

import io.concord.cli.console.CommandFailure;
import io.concord.core.protocol.client.BearerToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the variables of the container. Each method throws {@link CommandFailure} if the node must not start with them. */
final class ContainerSettings {
    private static final String TOKEN = "CONCORD_TOKEN";
    private static final String TOKEN_FILE = "CONCORD_TOKEN_FILE";
    private static final String PORT = "CONCORD_HTTP_PORT";
    private static final String VOLUME = "CONCORD_DATA_DIR";

    /** The variables that the node reads, and those that the image sets for a member. */
    private static final Set<String> EXPECTED =
            Set.of(TOKEN, TOKEN_FILE, PORT, VOLUME, "CONCORD_AUDIT_FILE", "CONCORD_HTTPS_HOST", "CONCORD_HTTPS_PORT");

    /** The characters are those of RFC 6750 §2.1. */
    private static final Pattern VALID_TOKEN = Pattern.compile("(?=.{16,1024}$)[A-Za-z0-9._~+/-]+=*");

    private final Map<String, String> variables;

    ContainerSettings(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    int port() {
        var text = variables.getOrDefault(PORT, "9080");
        if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > 65_535) {
            throw CommandFailure.usage(PORT + " is '" + text + "'; set it to a port from 1 to 65535");
        }
        return Integer.parseInt(text);
    }

    /** Returns the node's directory. It is a subdirectory of the volume, so a member never takes this data for its own. */
    Path directory() {
        var volume = Path.of(variables.getOrDefault(VOLUME, "/concord/data"));
        if (Files.exists(volume.resolve("raft"))) {
            throw CommandFailure.local(volume + " has the data of a cluster's member, which 'dev' does not open."
                    + " Use another volume, or start the member without 'dev'");
        }
        return volume.resolve("dev");
    }

    Optional<String> givenToken() {
        var file = variables.get(TOKEN_FILE);
        if (file == null) {
            return Optional.ofNullable(variables.get(TOKEN)).map(token -> checked(token, TOKEN));
        }
        if (variables.containsKey(TOKEN)) {
            throw CommandFailure.usage("both " + TOKEN + " and " + TOKEN_FILE + " are set; set only one of them");
        }
        return Optional.of(tokenIn(Path.of(file)));
    }

    /** Returns the names of Concord's variables that have no effect on the node. */
    List<String> ignored() {
        return variables.keySet().stream()
                .filter(name -> name.startsWith("CONCORD_") || name.startsWith("MP_JWT_"))
                .filter(name -> !EXPECTED.contains(name))
                .sorted()
                .toList();
    }

    static String tokenIn(Path file) {
        try {
            return checked(Files.readString(file), file.toString());
        } catch (IOException e) {
            throw CommandFailure.unreadable("the token", file, e);
        }
    }

    private static String checked(String text, String source) {
        var token = BearerToken.read(text).orElseGet(text::strip);
        if (!VALID_TOKEN.matcher(token).matches()) {
            throw CommandFailure.usage("the token in " + source + " (" + token.length() + " characters) is refused."
                    + " Use 16 to 1024 letters, digits or characters of -._~+/, or remove it to get a random token");
        }
        // The server would look for the key of the token's signature, and refuse every request.
        if (token.startsWith("eyJ") && token.contains(".")) {
            throw CommandFailure.usage("the token in " + source + " is a signed token of another cluster or an identity"
                    + " provider. Use a random text, or remove it to get a random token");
        }
        return token;
    }
}
