package io.concord.it.released;

import io.concord.it.Modules;
import io.concord.server.config.ConfigKey;
import io.concord.settings.ClientKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists the settings of the server, of the client, of the source for MicroProfile Config and of Spring Boot, and the variables of
 * the Compose file.
 */
final class Settings {
    private static final List<String> BOOT_MODULES = List.of(
            "concord-jdbc", "concord-spring-boot-autoconfigure", "concord-spring-cloud", "concord-spring-session");
    private static final String BOOT_METADATA = "target/classes/META-INF/spring-configuration-metadata.json";
    private static final Path COMPOSE = Path.of("../deploy/compose/.env.example");
    private static final Pattern VARIABLE = Pattern.compile("(?m)^#?([A-Z_]+)=");

    private Settings() {}

    static Stream<String> facts() {
        return Stream.of(server(), client(), microProfile(), boot(), compose()).flatMap(facts -> facts);
    }

    private static Stream<String> server() {
        return Arrays.stream(ConfigKey.values())
                .flatMap(key -> Stream.concat(
                        Stream.of("server reads " + key.key(), "server reads " + key.environmentName()),
                        key.defaultValue().stream().map(value -> "server has " + key.key() + " = " + value)));
    }

    private static Stream<String> client() {
        return Arrays.stream(ClientKey.values())
                .flatMap(key -> Stream.of(
                                Stream.of("client reads " + key.key()),
                                key.variables().stream().map(variable -> "client reads " + variable),
                                key.standard().stream().map(value -> "client has " + key.key() + " = " + value))
                        .flatMap(facts -> facts));
    }

    private static Stream<String> microProfile() {
        return Arrays.stream(io.concord.config.ConfigKey.values())
                .flatMap(key -> Stream.concat(
                        Stream.of("MicroProfile Config reads " + key.key()),
                        Stream.of(key.standard())
                                .filter(value -> !value.isEmpty())
                                .map(value -> "MicroProfile Config has " + key.key() + " = " + value)));
    }

    private static Stream<String> boot() {
        return BOOT_MODULES.stream()
                .map(module -> JsonMapper.shared()
                        .readTree(Modules.folder(module).resolve(BOOT_METADATA).toFile()))
                .flatMap(metadata -> metadata.path("properties").values().stream())
                .flatMap(property -> {
                    var name = property.path("name").asString();
                    return Stream.concat(
                            Stream.of("Spring Boot reads " + name + " as "
                                    + property.path("type").asString()),
                            Stream.ofNullable(property.get("defaultValue"))
                                    .map(value -> "Spring Boot has " + name + " = " + value.asString()));
                });
    }

    private static Stream<String> compose() {
        try {
            return VARIABLE.matcher(Files.readString(COMPOSE))
                    .results()
                    .map(match -> "Compose reads " + match.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
