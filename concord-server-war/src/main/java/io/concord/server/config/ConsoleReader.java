package io.concord.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the settings of the console. Origins become part of a content security policy, so their form is checked strictly. */
final class ConsoleReader {
    private static final Pattern ORIGIN = Pattern.compile("https?://[A-Za-z0-9.-]+(?::\\d{1,5})?");
    private static final Pattern ISSUER = Pattern.compile("(" + ORIGIN + ")(?:/[^\\s?#]*)?");

    private final ConfigValues values;

    ConsoleReader(ConfigValues values) {
        this.values = values;
    }

    ConsoleSettings read() {
        return new ConsoleSettings(
                values.bool(ConfigKey.CONSOLE_ENABLED),
                values.optional(ConfigKey.CONSOLE_CLIENT_ID).map(String::strip).flatMap(this::provider));
    }

    private Optional<ConsoleSettings.Provider> provider(String clientId) {
        var issuer = values.optional(ConfigKey.CONSOLE_ISSUER)
                .or(() -> values.optional(AccessReader.ISSUER))
                .orElse("")
                .strip();
        var url = ISSUER.matcher(issuer);
        if (!url.matches()) {
            values.problems()
                    .add(ConfigKey.CONSOLE_CLIENT_ID.key() + " is set, but the issuer is '" + issuer + "'; set "
                            + ConfigKey.CONSOLE_ISSUER.key()
                            + " to the URL of the identity provider, such as https://login.example.com/realms/staff");
            return Optional.empty();
        }
        return Optional.of(new ConsoleSettings.Provider(
                issuer,
                clientId,
                values.value(ConfigKey.CONSOLE_SCOPE),
                values.optional(ConfigKey.CONSOLE_AUDIENCE).map(String::strip),
                origins(url.group(1))));
    }

    private List<String> origins(String ofIssuer) {
        var origins = new ArrayList<>(List.of(ofIssuer));
        values.optional(ConfigKey.CONSOLE_PROVIDER_ORIGINS).ifPresent(text -> {
            origins.addAll(List.of(text.strip().split("\\s*,\\s*", -1)));
            if (!origins.stream().allMatch(ORIGIN.asMatchPredicate())) {
                values.problem(
                        ConfigKey.CONSOLE_PROVIDER_ORIGINS,
                        text,
                        "it must be a comma-separated list of origins without a path, such as https://login.example.com");
            }
        });
        return origins;
    }
}
