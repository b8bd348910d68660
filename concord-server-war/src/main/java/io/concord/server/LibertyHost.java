package io.concord.server;

import io.concord.server.config.NodeConfig;
import io.concord.server.config.OwnServerReader;
import io.concord.server.config.ShippedServer;
import io.concord.server.http.admission.Aid;
import io.concord.server.http.callers.IdentityProvider;
import io.concord.server.ops.NodeMetrics;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.NodeDiagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.eclipse.microprofile.config.ConfigProvider;

/** Gives a node in Open Liberty its JGroups channel, MicroProfile JWT, certificates and metrics. */
record LibertyHost(
        NodeConfig config,
        NodeCertificates ports,
        NodeMetrics metrics,
        Protections protections,
        Optional<ProviderKeys> keys)
        implements NodeHost {
    LibertyHost(NodeConfig config, NodeCertificates ports, NodeMetrics metrics, Protections protections) {
        this(
                config,
                ports,
                metrics,
                protections,
                OwnServerReader.providerKey(ConfigProvider.getConfig(), protections.server())
                        .filter(source -> config.access().enabled())
                        .map(source -> new ProviderKeys(source, config.dataDir(), Clock.systemUTC())));
    }

    @Override
    public RaftNode member(Clock clock, String version, RaftNode.Times times) {
        return new RaftNode(config, clock, version, times);
    }

    @Override
    public IdentityProvider identityProvider() {
        return ShippedServer.isRunning()
                ? IdentityProvider.ofContainer(config.access(), keys)
                : IdentityProvider.ofKey(config.access(), keys);
    }

    @Override
    public Optional<Instant> providerKeysReadAt() {
        return keys.map(ProviderKeys::readAt);
    }

    @Override
    public List<String> gaps() {
        return protections.gaps();
    }

    @Override
    public List<String> lostAids() {
        return Aid.losses();
    }

    @Override
    public Optional<String> openLiberty() {
        var file = Path.of(System.getProperty("wlp.install.dir", ""), "lib", "versions", "openliberty.properties");
        try (var text = Files.newInputStream(file)) {
            var product = new Properties();
            product.load(text);
            return Optional.ofNullable(product.getProperty("com.ibm.websphere.productVersion"));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public List<NodeDiagnosis.Certificate> certificates() {
        return ports.all();
    }

    @Override
    public Meters meters() {
        return new Meters(
                new RaftNode.Times(metrics.applyTimes(), metrics.syncTimes(), metrics.commitTimes()),
                metrics.auditMeter(),
                metrics.rateMeter(),
                metrics.watchMeter());
    }
}
