package io.concord.server.launch;

import io.concord.server.certificates.CertificateFileException;
import io.concord.server.certificates.ContainerStores;
import io.concord.server.config.ConfigKey;
import io.concord.server.config.ConfigReader;
import io.concord.server.config.InvalidConfigurationException;
import io.concord.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the settings, and spares Open Liberty the keys that the node does not need. Only exit status 78 prevents the start. The node
 * checks its settings again, so this program leaves every doubtful case to the node.
 */
public final class BeforeStart {
    private static final int WRONG_SETTINGS = 78;

    /** Tells the start script that the server needs no login features. */
    private static final String NO_LOGINS = "no-logins";

    private static final String FIRST_STEPS = """
            This node has no id and no members.
              To create the settings and certificates of a cluster: concord init n1=HOST1 n2=HOST2 n3=HOST3
              To run one node for development: podman run -p 127.0.0.1:9080:9080 IMAGE dev""";

    private BeforeStart() {}

    /**
     * Runs in the server's output directory, because relative paths in the settings begin there.
     *
     * @param arguments the directories {@code wlp} and {@code usr}, followed by the options in {@code JVM_ARGS}
     */
    public static void main(String[] arguments) throws IOException, CertificateFileException {
        var files = new ServerFiles(
                Path.of(arguments[0]), Path.of(arguments[1]), Path.of("").toAbsolutePath());
        var jvmArguments = List.of(arguments).subList(2, arguments.length);
        var settings = EarlySettings.read(files, System.getenv(), jvmArguments);
        System.exit(settings.isPresent() ? check(settings.get(), files) : 0);
    }

    private static int check(EarlySettings settings, ServerFiles files) throws IOException, CertificateFileException {
        // Some checks depend on properties such as java.io.tmpdir.
        settings.properties().forEach(System::setProperty);
        try {
            prepare(ConfigReader.read(settings::value, settings.names()), settings, files);
            return 0;
        } catch (InvalidConfigurationException e) {
            if (e.isTemporary()) {
                // The name of a new pod may resolve by the time that Open Liberty has started.
                return 0;
            }
            System.out.println(e.getMessage());
            if (Stream.of(ConfigKey.NODE_ID, ConfigKey.CLUSTER_MEMBERS)
                    .allMatch(key -> settings.value(key.key()).isEmpty())) {
                System.out.println(FIRST_STEPS);
            }
            return WRONG_SETTINGS;
        }
    }

    private static void prepare(NodeConfig node, EarlySettings settings, ServerFiles files)
            throws IOException, CertificateFileException {
        var certificate = node.https().certificate();
        var directory = settings.value(ContainerStores.DIRECTORY_VARIABLE);
        var password = files.generatedPassword();
        if (certificate.isPresent() && directory.isPresent() && password.isPresent()) {
            new ContainerStores(Path.of(directory.get()), password.get(), file -> {})
                    .createIfMissing(certificate.get());
        }
        var hasProvider = node.access().enabled() && node.access().provider();
        // Without the login features, Open Liberty does not pass a client's certificate to the application.
        if (!hasProvider && !node.https().clients().wanted() && !files.mayConfigureLogins()) {
            System.out.println(NO_LOGINS);
        }
    }
}
