package io.concord.it.released;

import io.concord.server.config.ConfigReader;
import io.concord.server.config.NodeConfig;
import io.concord.settings.ClientSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Reads settings in the same way as a server and a client do. */
final class Configurations {
    /** Settings that every server has needed since the first release. */
    private static final Map<String, String> NEEDED = Map.of(
            "concord.node.id", "n1",
            "concord.cluster.members", "n1=127.0.0.1:7800",
            "concord.data.dir", Path.of("target/released/data").toString(),
            "concord.audit.file", Path.of("target/released/audit.jsonl").toString(),
            "concord.raft.stack", "../liberty-config/src/main/liberty/config/concord-stack.xml",
            "mp.jwt.verify.issuer", "https://issuer.example",
            "mp.jwt.verify.audiences", "concord",
            "mp.jwt.verify.publickey.location", "file:/keys/public.pem");

    private Configurations() {}

    /**
     * Reads the configuration of a server from these settings and those that it needs.
     *
     * @throws RuntimeException naming each setting that the server refuses
     */
    static NodeConfig server(Map<String, String> settings) {
        var all = new HashMap<>(NEEDED);
        all.putAll(settings);
        return ConfigReader.read(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(all, "released", 100))
                .build());
    }

    /**
     * Reads the settings of a client.
     *
     * @throws RuntimeException naming each setting that the client refuses
     */
    static ClientSettings client(Map<String, String> settings) {
        var properties = new Properties();
        properties.putAll(settings);
        return ClientSettings.read(ClientSettings.DEFAULT_URI, properties, Configurations.class.getClassLoader());
    }
}
