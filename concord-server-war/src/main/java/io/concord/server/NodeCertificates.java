package io.concord.server;

import io.concord.server.certificates.CertificateFileException;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.certificates.ContainerReload;
import io.concord.server.certificates.ContainerStores;
import io.concord.server.certificates.HttpsCertificates;
import io.concord.server.config.InvalidConfigurationException;
import io.concord.server.config.NodeConfig;
import io.concord.server.config.ShippedServer;
import io.concord.server.ops.NodeGauges;
import io.concord.server.service.NamedThreads;
import io.concord.server.service.NodeDiagnosis;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** The certificates of the HTTPS port and of the cluster port. Follows their files, and reports when each expires. */
final class NodeCertificates implements AutoCloseable {
    /** Variable of server.xml with the directory of the container's key stores. Not a setting. */
    private static final String DIRECTORY = "certificates.directory";

    private static final String HTTPS_PORT = "https";
    private static final String CLUSTER_PORT = "cluster";

    /** Variable with the password of these key stores. The start script generates it. */
    private static final String PASSWORD = "keystore_password";

    /** Empty in an operator's own server, which manages its certificates itself. */
    private final Optional<HttpsCertificates> https;

    /** Empty if the cluster port has no TLS. */
    private final Optional<ClusterTls> cluster;

    private final ScheduledExecutorService reloads =
            Executors.newSingleThreadScheduledExecutor(new NamedThreads("concord-cluster-certificates"));

    private NodeCertificates(Optional<HttpsCertificates> https, Optional<ClusterTls> cluster) {
        this.https = https;
        this.cluster = cluster;
    }

    /**
     * Installs the certificate of the HTTPS port and registers metrics for the expiry of all certificates.
     *
     * @throws InvalidConfigurationException if a variable is missing or the certificate cannot be used or installed
     */
    static NodeCertificates start(Config config, NodeConfig node, NodeGauges gauges) {
        var https = ShippedServer.isRunning()
                ? Optional.of(install(config, node, gauges))
                : Optional.<HttpsCertificates>empty();
        var certificates = new NodeCertificates(https, node.tls());
        node.tls().ifPresent(tls -> {
            gauges.certificate(CLUSTER_PORT, () -> Optional.of(tls.end()));
            var millis = node.https().reloadPeriod().toMillis();
            certificates.reloads.scheduleWithFixedDelay(tls::reload, millis, millis, TimeUnit.MILLISECONDS);
        });
        if (https.isPresent() || node.tls().isPresent()) {
            gauges.certificateAlarm(certificates::isFailing);
        }
        return certificates;
    }

    private static HttpsCertificates install(Config config, NodeConfig node, NodeGauges gauges) {
        var https = node.https();
        try {
            var served = HttpsCertificates.start(
                    new ContainerStores(
                            Path.of(required(config, DIRECTORY)), required(config, PASSWORD), new ContainerReload()),
                    https.certificate(),
                    https.clients().authorities(),
                    https.reloadPeriod(),
                    Clock.systemUTC());

            gauges.certificate(HTTPS_PORT, served::end);
            return served;
        } catch (CertificateFileException e) {
            throw new InvalidConfigurationException(
                    List.of("the certificates of the HTTPS port cannot be used: " + e.getMessage()), e.isTemporary());
        }
    }

    /** Returns the certificates of all ports that have one. */
    List<NodeDiagnosis.Certificate> all() {
        return Stream.concat(
                        https.stream().map(served -> new NodeDiagnosis.Certificate(HTTPS_PORT, served.end())),
                        cluster.stream()
                                .map(tls -> new NodeDiagnosis.Certificate(CLUSTER_PORT, Optional.of(tls.end()))))
                .toList();
    }

    @Override
    public void close() {
        reloads.shutdown();
        https.ifPresent(HttpsCertificates::close);
    }

    private static String required(Config config, String variable) {
        return config.getOptionalValue(variable, String.class)
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new InvalidConfigurationException(List.of(variable
                        + " is not set, but Open Liberty needs it for its key stores; start the node with concord-server,"
                        + " which sets it, and use the server.xml of this release")));
    }

    private boolean isFailing() {
        return https.filter(HttpsCertificates::isFailing).isPresent()
                || cluster.filter(ClusterTls::isFailing).isPresent();
    }
}
