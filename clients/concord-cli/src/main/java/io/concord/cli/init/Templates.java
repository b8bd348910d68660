package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts of the files with settings. They contain no path of this machine, so the folders can be moved. */
final class Templates {
    private Templates() {}

    static String environment(Cluster cluster, Member member) {
        var text = """
                # Settings of this member. Write KEY=value without quotes, so that systemd, containers and 'concord server' read the same.
                CONCORD_NODE_ID=%s
                CONCORD_CLUSTER_MEMBERS=%s
                CONCORD_HTTPS_HOST=%s
                CONCORD_HTTPS_PORT=%s
                CONCORD_HTTP_PORT=%s

                # systemd and containers have this folder at /etc/concord. 'concord server FOLDER' reads that path as FOLDER.
                CONCORD_CLUSTER_BOOTSTRAP_FILE=/etc/concord/founding/bootstrap
                CONCORD_CLUSTER_TLS_CERTIFICATE=/etc/concord/tls.crt
                CONCORD_CLUSTER_TLS_KEY=/etc/concord/tls.key
                CONCORD_CLUSTER_TLS_AUTHORITIES=/etc/concord/ca.crt
                CONCORD_HTTPS_CERTIFICATE=/etc/concord/tls.crt
                CONCORD_HTTPS_KEY=/etc/concord/tls.key
                CONCORD_TOKENS_SECRET_FILE=/etc/concord/tokens.secret
                """.formatted(
                        member.id(),
                        cluster.memberList(),
                        member.host().isLoopback() ? member.host().name() : "*",
                        cluster.isCompose() ? Member.HTTPS_PORT : member.httpsPort(),
                        member.httpPort());
        return text
                + cluster.multicastName().map(name -> multicast(name, member)).orElse("")
                + switch (cluster.platform()) {
                    case MACHINES ->
                        "\n# Heap size. In a container, delete this setting: the heap then follows the limit of memory.\nJVM_ARGS=-Xmx"
                                + cluster.dataSize().heapGib() + "g\n";
                    case CONTAINERS ->
                        "\n# The published port to which the other members connect.\nCONCORD_CLUSTER_ADVERTISED_ADDRESS="
                                + member.host().withPort(member.clusterPort()) + "\n";
                    case COMPOSE -> "";
                };
    }

    /** A member that was given by its id alone finds its own address. */
    private static String multicast(String clusterName, Member member) {
        boolean hasHost = member.host().isLoopback() || !member.host().name().equalsIgnoreCase(member.id());
        return """

                # The members find each other on the local network. A machine with several addresses needs CONCORD_CLUSTER_HOST.
                CONCORD_CLUSTER_DISCOVERY=multicast
                CONCORD_CLUSTER_NAME=%s
                CONCORD_CLUSTER_PORT=%s
                """.formatted(clusterName, member.clusterPort())
                + (hasHost ? "CONCORD_CLUSTER_HOST=" + member.host().name() + "\n" : "");
    }

    /** Extends the list in a setting, and keeps the operator's own entries. An entry is known by its text before {@code =}. */
    static String withEntries(String text, String key, String entries) {
        return Pattern.compile("(?m)^(" + Pattern.quote(key) + " *= *)(.*[^\\s\\\\]) *$")
                .matcher(text)
                .replaceAll(line -> {
                    var byName = new LinkedHashMap<String, String>();
                    for (var entry : (line.group(2) + "," + entries).split(",", -1)) {
                        byName.putIfAbsent(entry.replaceFirst("=.*", "").strip(), entry);
                    }
                    return Matcher.quoteReplacement(line.group(1) + String.join(",", byName.values()));
                });
    }

    /** Notes in a bootstrap file that these members are no founders. */
    static String withAdded(String bootstrap, List<Member> added) {
        return Stream.concat(bootstrap.lines(), added.stream().map(member -> "added=" + member.id()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The start script {@code concord-server} checks the time. */
    static String bootstrap(Instant end) {
        return """
                # While this file exists, a member without data founds a new, empty cluster. The member then deletes the file.
                # After the time below, such a member refuses to start, because this file may be an old copy.
                valid-until=%s
                """.formatted(end.truncatedTo(ChronoUnit.SECONDS));
    }

    static String profile(Cluster cluster) {
        return """
                # The command line reads this file if CONCORD_PROFILES names it, or as ~/.config/concord/profiles.properties.
                default.endpoints=%s
                default.ca-file=${profiles.dir}/ca.crt
                """.formatted(cluster.endpoints());
    }

    /** Returns a compose file without services. Its project has the name that compose would derive from the directory. */
    static String compose(String directoryName, String image, DataSize size) throws IOException {
        var project = directoryName.toLowerCase(Locale.ROOT).replaceAll("^[^a-z0-9]+|[^a-z0-9_-]", "");
        try (var in = Objects.requireNonNull(Templates.class.getResourceAsStream("compose.yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("@PROJECT@", project.isEmpty() ? "concord-cluster" : project)
                    .replace("@MEMORY@", size.containerGib() + "g")
                    .replace("@START@", size.startSeconds() + "s")
                    .replace("@IMAGE@", image);
        }
    }

    /** Inserts the services and volumes of members into a compose file, and keeps all its lines. */
    static String withServices(String compose, List<Member> members) {
        var withServices =
                insert(compose, "services:", members, member -> """
                  "%1$s":
                    <<: *member
                    env_file: ./%1$s/concord.env
                    ports: ["127.0.0.1:%2$s:9443"]
                    volumes:
                      - ./%1$s:/etc/concord:ro
                      - ./%1$s/founding:/etc/concord/founding
                      - %1$s-data:/concord/data
                      - %1$s-run:/concord/run
                """.formatted(member.id(), member.httpsPort()));
        return insert(
                withServices,
                "volumes:",
                members,
                member -> "  " + member.id() + "-data:\n  " + member.id() + "-run:\n");
    }

    private static String insert(String compose, String heading, List<Member> members, Function<Member, String> lines) {
        var found = Pattern.compile("(?m)^" + heading + "\\R").matcher(compose);
        if (!found.find()) {
            throw CommandFailure.local(
                    "compose.yaml has no line '" + heading + "', below which a new member belongs. Restore that line");
        }
        return compose.substring(0, found.end())
                + members.stream().map(lines).collect(Collectors.joining())
                + compose.substring(found.end());
    }
}
