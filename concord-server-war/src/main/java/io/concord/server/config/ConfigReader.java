package io.concord.server.config;

import io.concord.core.format.LocalFiles;
import io.concord.core.model.Limits;
import io.concord.server.audit.AuditKind;
import io.concord.server.audit.AuditSettings;
import io.concord.server.certificates.ClusterTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** Reads the whole configuration from MicroProfile Config in one pass and reports all problems together. */
public final class ConfigReader {
    private static final String ID_RULE = "letters, digits, '.', '_' and '-', at most 63";

    /** Largest value that can be configured: leaves a margin below the server's limit for request bodies (server.xml). */
    private static final int VALUE_BYTES_MAX = 8 << 20;

    /**
     * Largest transaction that can be configured: in JSON it may be three times as large and must still fit into a request body.
     */
    private static final int TRANSACTION_BYTES_MAX = 5 << 20;

    /** Largest batch that can be configured: it must fit into a log entry and into a request body. */
    private static final int BATCH_BYTES_MAX = 8 << 20;

    /** Largest rate that can be configured: a token bucket gains at most one token per nanosecond. */
    private static final long PER_SECOND_MAX = 1_000_000_000;

    private final ConfigValues values;

    /** Whether the node needs a data directory, a JGroups stack and an audit log. */
    private final boolean needsFiles;

    private ConfigReader(ConfigValues values, boolean needsFiles) {
        this.values = values;
        this.needsFiles = needsFiles;
    }

    /**
     * Reads and validates the configuration.
     *
     * @throws InvalidConfigurationException if there are problems; names all of them
     */
    public static NodeConfig read(Config config) {
        return read(config, new HostServer(true, Map.of(), List.of()));
    }

    /** Like {@link #read(Config)}, and reports the problems of the server with those of the settings. */
    public static NodeConfig read(Config config, HostServer server) {
        var values = new ConfigValues(config, server.defaults());
        values.problems().addAll(server.gaps());
        if (!server.shipped()) {
            OwnServerReader.check(values);
        }
        return new ConfigReader(values, true).read();
    }

    /** Like {@link #read(Config)}, without MicroProfile Config. */
    public static NodeConfig read(Function<String, Optional<String>> source, Iterable<String> names) {
        return new ConfigReader(new ConfigValues(source, names), true).read();
    }

    /**
     * Reads the settings of a node in an application's JVM. It needs no files: a path that is not set is empty.
     *
     * @throws InvalidConfigurationException if there are problems; names all of them
     */
    public static NodeConfig readEmbedded(Map<String, String> settings) {
        return new ConfigReader(new ConfigValues(settings), false).read();
    }

    private NodeConfig read() {
        UnknownKeys.report(values);
        var nodeId = id(ConfigKey.NODE_ID);
        var timeoutMillisMax = values.number(ConfigKey.REQUEST_TIMEOUT_MILLIS_MAX, 100, 600_000);
        checkServerVariables();
        var discovery = new DiscoveryReader(values).read();
        var members = MemberList.read(values, nodeId, discovery);
        var bootstrapFile = bootstrapFile();
        var node = new NodeConfig(
                nodeId,
                id(ConfigKey.CLUSTER_NAME),
                bootstrapFile.map(file -> MemberList.markAdded(members, file)).orElse(members),
                values.bool(ConfigKey.CLUSTER_BOOTSTRAP) || bootstrapFile.isPresent(),
                bootstrapFile,
                tls(nodeId, members, discovery),
                new HttpsReader(values).read(),
                dataDir(),
                new AccessReader(values).read(),
                limits(),
                (int) values.number(ConfigKey.REQUESTS_IN_FLIGHT_MAX, 1, 30_000),
                (int) values.number(ConfigKey.WATCHERS_MAX, 0, 100_000),
                Duration.ofMillis(values.number(ConfigKey.WATCH_PROGRESS_MILLIS, 100, 60_000)),
                Duration.ofMillis(values.number(ConfigKey.REQUEST_TIMEOUT_MILLIS, 10, timeoutMillisMax)),
                Duration.ofMillis(timeoutMillisMax),
                Duration.ofMillis(values.number(ConfigKey.REQUEST_SLOW_MILLIS, 0, 600_000)),
                raft(discovery),
                values.number(ConfigKey.READY_LAG_ENTRIES_MAX, 1, Integer.MAX_VALUE),
                identityLimits(),
                audit(),
                new ConsoleReader(values).read());
        if (!values.problems().isEmpty()) {
            throw new InvalidConfigurationException(values.problems(), values.isTemporary());
        }
        return node;
    }

    /** A file in a directory that the server cannot enter is reported, because it may exist. */
    private Optional<Path> bootstrapFile() {
        var existing = values.file(ConfigKey.CLUSTER_BOOTSTRAP_FILE).filter(file -> !Files.notExists(file));
        existing.filter(file ->
                        !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || !Files.isWritable(file.getParent()))
                .ifPresent(
                        file -> values.problem(
                                ConfigKey.CLUSTER_BOOTSTRAP_FILE,
                                file.toString(),
                                "it must be a regular file in a directory that the server can write to, because the node deletes it"));
        return existing;
    }

    private LimitSettings limits() {
        return new LimitSettings(
                (int) values.number(ConfigKey.VALUE_BYTES_MAX, 1, VALUE_BYTES_MAX),
                (int) values.number(ConfigKey.TRANSACTION_OPERATIONS_MAX, 1, Limits.TRANSACTION_STEPS_MAX),
                (int) values.number(ConfigKey.TRANSACTION_BYTES_MAX, 1, TRANSACTION_BYTES_MAX),
                (int) values.number(ConfigKey.BATCH_OPERATIONS_MAX, 1, Limits.BATCH_WRITES_MAX),
                (int) values.number(ConfigKey.BATCH_BYTES_MAX, 1, BATCH_BYTES_MAX),
                (int) values.number(ConfigKey.HEAP_PERCENT_MAX, 1, 90),
                values.number(ConfigKey.STORE_BYTES_MAX, 0, Long.MAX_VALUE));
    }

    private IdentityLimits identityLimits() {
        return new IdentityLimits(
                values.number(ConfigKey.REQUESTS_PER_SECOND, 0, PER_SECOND_MAX),
                values.number(ConfigKey.BYTES_PER_SECOND, 0, PER_SECOND_MAX),
                (int) values.number(ConfigKey.BURST_SECONDS, 1, 3_600),
                (int) values.number(ConfigKey.WATCHERS_PER_IDENTITY_MAX, 0, 100_000),
                (int) values.number(ConfigKey.LEASES_PER_IDENTITY_MAX, 0, Limits.LEASES_MAX));
    }

    private AuditSettings audit() {
        return new AuditSettings(
                auditFile(),
                values.number(ConfigKey.AUDIT_FILE_BYTES_MAX, 1 << 16, Integer.MAX_VALUE),
                Duration.ofHours(values.number(ConfigKey.AUDIT_FILE_HOURS_MAX, 1, 24 * 366)),
                (int) values.number(ConfigKey.AUDIT_FILES_MAX, 1, 100_000),
                values.bool(ConfigKey.AUDIT_FAIL_CLOSED),
                auditKinds());
    }

    private Path auditFile() {
        var text = path(ConfigKey.AUDIT_FILE);
        if (text.isEmpty()) {
            return Path.of("");
        }
        var file = Path.of(text).toAbsolutePath().normalize();
        var directory = file.getParent();
        if (directory == null || Files.isDirectory(file) || !writable(directory)) {
            values.problem(ConfigKey.AUDIT_FILE, text, "it must be a file that the server can write or create");
        }
        return file;
    }

    private Set<AuditKind> auditKinds() {
        var text = values.value(ConfigKey.AUDIT_EVENTS);
        var words = Stream.of(text.split(",", -1)).map(String::trim).toList();
        var known = Stream.of(AuditKind.values()).map(AuditKind::text).toList();
        if (!known.containsAll(words)) {
            values.problem(
                    ConfigKey.AUDIT_EVENTS, text, "it must be a comma-separated list of " + String.join(", ", known));
        }
        return Stream.of(AuditKind.values())
                .filter(kind -> words.contains(kind.text()))
                .collect(Collectors.toSet());
    }

    private RaftSettings raft(Discovery discovery) {
        return new RaftSettings(
                stack(),
                discovery,
                Duration.ofMillis(values.number(ConfigKey.RAFT_ELECTION_TIMEOUT_MILLIS, 200, 60_000)),
                Duration.ofMillis(values.number(ConfigKey.RAFT_FAILURE_TIMEOUT_MILLIS, 500, 60_000)),
                values.number(ConfigKey.RAFT_SNAPSHOT_LOG_BYTES, 1 << 20, Integer.MAX_VALUE),
                !values.isSet(ConfigKey.RAFT_SNAPSHOT_LOG_BYTES),
                values.choice(ConfigKey.RAFT_READ_BARRIER, List.of(ReadBarrier.values()), ReadBarrier::text),
                values.bool(ConfigKey.CLUSTER_AUTO_REPLACE));
    }

    private Optional<ClusterTls> tls(String nodeId, List<Member> members, Discovery discovery) {
        var reader = new ClusterTlsReader(values);
        members.stream()
                .filter(member -> member.id().equals(nodeId))
                .forEach(self -> ClusterPortRule.check(self, reader.isWanted(), discovery, values));
        return reader.read();
    }

    private String id(ConfigKey key) {
        return values.text(key, ID_RULE, MemberList.ID.asMatchPredicate());
    }

    /**
     * Checks settings that Open Liberty reads from server.xml, where a wrong value would show only as a port that does not
     * listen.
     */
    private void checkServerVariables() {
        values.number(ConfigKey.HTTP_READ_TIMEOUT_MILLIS, 100, 600_000);
        values.choice(ConfigKey.LOG_CONSOLE_FORMAT, List.of("json", "simple"));
    }

    private String path(ConfigKey key) {
        return needsFiles ? values.value(key) : values.optional(key).orElse("");
    }

    private Path dataDir() {
        var text = path(ConfigKey.DATA_DIR);
        if (text.isEmpty()) {
            return Path.of("");
        }
        var directory = Path.of(text).toAbsolutePath().normalize();
        if (needsFiles && isTemporary(directory) && !isTemporary(Path.of(values.value(ConfigKey.RAFT_STACK)))) {
            values.problem(
                    ConfigKey.DATA_DIR,
                    text,
                    "data must survive a restart; use a directory outside the temporary directory");
        } else if (!writable(directory)) {
            values.problem(ConfigKey.DATA_DIR, text, "it must be a directory that the server can write to or create");
        }
        return directory;
    }

    /** Returns whether a path is below the temporary directory. Data may be there only if the server itself is. */
    private static boolean isTemporary(Path path) {
        return path.toAbsolutePath()
                .normalize()
                .startsWith(Path.of(System.getProperty("java.io.tmpdir"))
                        .toAbsolutePath()
                        .normalize());
    }

    private static boolean writable(Path directory) {
        try {
            LocalFiles.createDirectories(directory);
            return Files.isWritable(directory);
        } catch (IOException e) {
            return false;
        }
    }

    private Path stack() {
        var text = path(ConfigKey.RAFT_STACK);
        var file = Path.of(text);
        if (!text.isEmpty() && !Files.isReadable(file)) {
            values.problem(ConfigKey.RAFT_STACK, text, "it must be a readable JGroups stack (XML file)");
        }
        return file;
    }
}
