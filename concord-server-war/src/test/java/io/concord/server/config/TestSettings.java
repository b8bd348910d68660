package io.concord.server.config;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Settings of a node as an operator gives them, read through a real MicroProfile Config. */
public final class TestSettings {
    /** The defaults of a single node without access control. */
    public static final NodeConfig DEFAULTS = ConfigReader.readEmbedded(Map.of(
            "concord.node.id", "n1", "concord.cluster.members", "n1=127.0.0.1:7800", "concord.auth.enabled", "false"));

    private final Map<String, String> properties = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    /** Sets only the settings that name files, all of them in the given directory. */
    public TestSettings(Path directory) {
        try {
            Files.createDirectories(directory);
            var stack = Files.writeString(directory.resolve("stack.xml"), "<config/>");
            properties.put("concord.data.dir", directory.resolve("data").toString());
            properties.put("concord.raft.stack", stack.toString());
            properties.put(
                    "concord.audit.file", directory.resolve("audit.jsonl").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the settings by their names. The map can be changed. */
    public Map<String, String> properties() {
        return properties;
    }

    /** Returns the environment variables by their names. The map can be changed. */
    public Map<String, String> environment() {
        return environment;
    }

    public NodeConfig read() {
        return ConfigReader.read(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(properties, "test", 100))
                .withSources(new EnvConfigSource(environment, 300))
                .build());
    }

    /** Returns the problems for which the settings are refused. */
    public List<String> problems() {
        return catchThrowableOfType(InvalidConfigurationException.class, this::read)
                .problems();
    }
}
