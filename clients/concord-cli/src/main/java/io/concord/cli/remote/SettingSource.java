package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.core.protocol.client.BearerToken;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One source of the settings {@code endpoints}, {@code token}, {@code token-file} and {@code ca-file}: the options of the command,
 * the environment, or a profile.
 *
 * @param naming returns the name that a setting has in this source
 * @param values by the names in this source
 */
record SettingSource(UnaryOperator<String> naming, Map<String, ? extends @Nullable Object> values) {
    static SettingSource options(Map<String, ? extends @Nullable Object> given) {
        return new SettingSource(key -> "--" + key, given);
    }

    /** Blank variables count as missing. */
    static SettingSource environment(Map<String, String> variables) {
        return new SettingSource(
                key -> "CONCORD_" + key.toUpperCase(Locale.ROOT).replace('-', '_'), withoutBlank(variables));
    }

    /** Blank settings count as missing. */
    static SettingSource profile(Map<String, String> settings) {
        return new SettingSource(key -> key, withoutBlank(settings));
    }

    private static Map<String, String> withoutBlank(Map<String, String> all) {
        var some = new HashMap<>(all);
        some.values().removeIf(String::isBlank);
        return some;
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(values.get(naming.apply(key))).map(Object::toString);
    }

    /**
     * Returns the token, which the source contains as text or as the name of a file. Messages never contain it.
     *
     * @throws CommandFailure if both settings are given, or the token is invalid or cannot be read
     */
    Optional<String> token(AccessFiles files) {
        var file = text("token-file").map(Path::of);
        if (file.isPresent() && text("token").isPresent()) {
            throw CommandFailure.usage(
                    "give " + naming.apply("token") + " or " + naming.apply("token-file") + ", not both");
        }
        return file.isPresent()
                ? file.map(path -> checked(files.text("the token", path), "the token file " + path))
                : text("token").map(token -> checked(token, naming.apply("token")));
    }

    private static String checked(String text, String source) {
        return BearerToken.read(text)
                .orElseThrow(() -> CommandFailure.local(
                        source + " does not contain one bearer token: visible ASCII characters without blanks"));
    }
}
