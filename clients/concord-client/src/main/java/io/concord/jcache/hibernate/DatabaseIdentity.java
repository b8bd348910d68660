package io.concord.jcache.hibernate;

import io.concord.core.format.Sha256;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Tells databases apart by what a connection shows. In doubt two identities differ, because that only costs misses. With a database
 * for each tenant, it describes the one that Hibernate uses at its start; the keys contain the tenant.
 */
final class DatabaseIdentity {
    private static final System.Logger LOG = System.getLogger(DatabaseIdentity.class.getName());

    /** Is set on first use, because the build of a native image would give all instances the same value. */
    private static final AtomicReference<@Nullable UUID> THIS_JVM = new AtomicReference<>();

    private static final String POSTGRESQL = "PostgreSQL";

    /** One host name can mean two servers, as in two namespaces of Kubernetes. A restored backup keeps its system identifier. */
    private static final Map<String, List<String>> QUESTIONS = Map.of(
            POSTGRESQL,
            List.of(
                    "select system_identifier from pg_control_system()",
                    "select oid, current_schemas(false)::text from pg_database where datname = current_database()",
                    "select nullif(nullif(host(inet_server_addr()), '::1'), '127.0.0.1'), inet_server_port()"),
            "MySQL",
            List.of("select @@server_uuid", "select @@hostname"),
            "MariaDB",
            List.of("select @@server_uid", "select @@hostname"),
            "Microsoft SQL Server",
            List.of("select @@servername", "select service_broker_guid from sys.databases where database_id = db_id()"),
            "Oracle",
            List.of(
                    "select sys_context('userenv', 'db_unique_name') from dual",
                    "select sys_context('userenv', 'dbid') from dual"),
            "H2",
            List.of("select database_path(), current_path"));

    private static final Pattern CHOOSING_OPTION = Pattern.compile(
            "(?i)[?&;:]((?:database|db|instance|server)(?:name)?|host|port(?:number)?|libraries|tns_admin|cloudSqlInstance"
                    + "|socketFactoryArg|unixSocketPath|localSocket|options)=([^&;]*)");
    private static final Pattern OPTIONS = Pattern.compile("(?s)([?;]|:\\w+=).*");
    private static final Pattern CREDENTIALS =
            Pattern.compile("(?i)(?<=//).*@|(?<=:thin:|:oci:).*(?=@)|\\b(user|password)=[^,)]*");
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)\\b(localhost|127(\\.\\d+){3}|host\\.docker\\.internal)\\b|\\[::1]");
    private static final Pattern IN_MEMORY = Pattern.compile("(?i)[:=]mem(ory)?\\b");

    private DatabaseIdentity() {}

    /** Returns a digest, or a random text if the database does not answer. Borrows one connection for a moment. */
    static String of(SessionFactoryImplementor sessions) {
        try {
            var services = sessions.getServiceRegistry();
            var settings = services.requireService(ConfigurationService.class).getSettings();
            var facts = new ArrayList<@Nullable Object>();
            facts.add(settings.get("hibernate.default_catalog"));
            facts.add(settings.get("hibernate.default_schema"));
            var pool = services.requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
            var connection = pool.obtainConnection();
            try {
                describe(connection, facts);
            } finally {
                pool.releaseConnection(connection);
            }
            return HexFormat.of()
                    .formatHex(Sha256.newDigest().digest(facts.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (SQLException | RuntimeException | LinkageError e) {
            // The message of a driver may contain the URL with its password.
            LOG.log(
                    Level.WARNING,
                    "Hibernate's database could not be identified ("
                            + e.getClass().getName()
                            + "); until it restarts, this instance uses only the cache entries that it has loaded itself");
            return UUID.randomUUID().toString();
        }
    }

    private static void describe(Connection connection, List<@Nullable Object> facts) throws SQLException {
        var metadata = connection.getMetaData();
        var product = metadata.getDatabaseProductName();
        var url = Objects.requireNonNullElse(metadata.getURL(), "");
        var address = address(url);
        var schema = ifSupported(connection::getSchema);
        var catalog = ifSupported(connection::getCatalog);
        facts.add(address);
        facts.add(catalog);
        facts.add(schema == null && catalog == null ? metadata.getUserName() : schema);
        QUESTIONS.getOrDefault(product, List.of()).forEach(sql -> facts.add(ask(connection, sql)));
        if (!address.contains("//") && !address.contains("@")) {
            facts.add(
                    IN_MEMORY.matcher(url).find()
                            ? thisJvm()
                            : host() + (product.equals("H2") ? "" : System.getProperty("user.dir")));
        } else if (address.contains("localhost") || address.contains("///")) {
            // Instances on different hosts may reach one server, each through a local proxy.
            var start = product.equals(POSTGRESQL)
                    ? ask(connection, "select extract(epoch from pg_postmaster_start_time())::text")
                    : null;
            facts.add(start == null ? host() : start);
        }
        // A rollback would undo what the pool has set on the connection.
        ifSupported(() -> {
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return null;
        });
    }

    /** Returns a URL without credentials, and with only the options that choose a database. */
    static String address(String url) {
        var options = CHOOSING_OPTION
                .matcher(url)
                .results()
                .map(option -> option.group(1).toLowerCase(Locale.ROOT) + "=" + option.group(2))
                .sorted()
                .toList();
        var base = CREDENTIALS.matcher(OPTIONS.matcher(url).replaceFirst("")).replaceAll("");
        return LOOPBACK.matcher(base + options).replaceAll("localhost");
    }

    private static String thisJvm() {
        THIS_JVM.compareAndSet(null, UUID.randomUUID());
        return String.valueOf(THIS_JVM.get());
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().toString();
        } catch (UnknownHostException e) {
            // The message contains the name that has no address.
            return Objects.requireNonNullElse(e.getMessage(), thisJvm());
        }
    }

    /** Returns the first row. A savepoint keeps a refusal from ending the transaction. */
    private static @Nullable Object ask(Connection connection, String sql) {
        var savepoint = ifSupported(() -> connection.getAutoCommit() ? null : connection.setSavepoint());
        return ifSupported(() -> {
            try (var statement = connection.createStatement();
                    var rows = statement.executeQuery(sql)) {
                var row = new ArrayList<@Nullable String>();
                int columns = rows.next() ? rows.getMetaData().getColumnCount() : 0;
                for (int i = 1; i <= columns; i++) {
                    row.add(rows.getString(i));
                }
                return row;
            } catch (SQLException e) {
                if (savepoint != null) {
                    connection.rollback(savepoint);
                }
                throw e;
            }
        });
    }

    private static <T> @Nullable T ifSupported(Question<T> question) {
        try {
            return question.ask();
        } catch (SQLException | UnsupportedOperationException | AbstractMethodError e) {
            LOG.log(Level.DEBUG, "the database does not answer a question about its identity", e);
            return null;
        }
    }

    private interface Question<T> {
        @Nullable T ask() throws SQLException;
    }
}
