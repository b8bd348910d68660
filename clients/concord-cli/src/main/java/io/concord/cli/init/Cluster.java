package io.concord.cli.init;

import static java.util.stream.Collectors.joining;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The description of a cluster, which later calls of {@code init} read again.
 *
 * @param names further hosts in every certificate, such as a load balancer
 * @param multicastName the name by which the members find each other; empty if they list their addresses
 */
record Cluster(
        List<Member> members, List<Host> names, Platform platform, Optional<String> multicastName, DataSize dataSize) {
    private static final Pattern WORD = Pattern.compile("\\S+");

    static Cluster empty(Platform platform) {
        return new Cluster(List.of(), List.of(), platform, Optional.empty(), DataSize.UNKNOWN);
    }

    Cluster withMulticastName(Optional<String> name) {
        return new Cluster(members, names, platform, name, dataSize);
    }

    Cluster withDataSize(Optional<String> text) {
        return new Cluster(
                members,
                names,
                platform,
                multicastName,
                text.map(DataSize::parse).orElse(DataSize.UNKNOWN));
    }

    boolean isCompose() {
        return platform == Platform.COMPOSE;
    }

    boolean isPublished() {
        return platform == Platform.CONTAINERS;
    }

    /** Reads a file with {@link #text}. */
    static Cluster read(Path file) {
        var values = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            values.load(in);
            var cluster = empty(Platform.of(
                            words(values, "compose").contains("true"),
                            words(values, "containers").contains("true")))
                    .withMembers(words(values, "members"))
                    .withNames(words(values, "names"))
                    .withDataSize(words(values, "data-size").stream().findFirst())
                    .withMulticastName(words(values, "multicast-name").stream().findFirst());
            if (cluster.members.isEmpty()) {
                throw new IOException("the file lists no members");
            }
            return cluster;
        } catch (IOException | IllegalArgumentException | CommandFailure e) {
            throw CommandFailure.unreadable("the description of the cluster", file, e);
        }
    }

    private static List<String> words(Properties values, String key) {
        return WORD.matcher(values.getProperty(key, ""))
                .results()
                .map(word -> word.group())
                .toList();
    }

    String text() {
        return """
                # 'concord init --add' and 'concord init --renew' read this file. Edit it when a member leaves or moves.
                # A member is %s.
                members=%s
                # Further names and addresses in every certificate.
                names=%s
                compose=%s
                containers=%s
                """.formatted(
                                Member.FORM,
                                members.stream().map(Member::text).collect(joining(" ")),
                                names.stream().map(Host::name).collect(joining(" ")),
                                isCompose(),
                                isPublished())
                + multicastName.map(name -> "multicast-name=" + name + "\n").orElse("")
                + (dataSize.isKnown() ? "data-size=" + dataSize.text() + "\n" : "");
    }

    Cluster withNames(List<String> texts) {
        var all = Stream.concat(names.stream(), texts.stream().map(Host::parse));
        return new Cluster(members, all.distinct().toList(), platform, multicastName, dataSize);
    }

    /** Returns the cluster with these members at the end of its list. */
    Cluster withMembers(List<String> texts) {
        var cluster = this;
        for (var text : texts) {
            cluster = cluster.with(Member.parse(text, cluster::portsInUse));
        }
        return cluster;
    }

    private Cluster with(Member added) {
        if (isCompose()
                && (!added.id().equals(added.host().name()) || added.host().isLoopback())) {
            throw CommandFailure.usage("with compose, '" + added.id() + "' cannot have the host '"
                    + added.host().name()
                    + "': id and host are the name of the service. Write only ids in lower case, such as n1 n2 n3");
        }
        if (isPublished() && added.host().isLoopback()) {
            throw CommandFailure.usage("with --containers, '" + added.id() + "' cannot have the host '"
                    + added.host().name() + "': in a container, that is the container itself. Write the address of"
                    + " its host, or use --compose");
        }
        for (var member : members) {
            // Some file systems ignore case in the names of folders.
            if (member.id().equalsIgnoreCase(added.id())) {
                throw CommandFailure.usage(
                        "there is already a member '" + member.id() + "'. Give each member its own id");
            }
            if (member.host().isLoopback() != added.host().isLoopback()) {
                throw CommandFailure.usage(member.peerAddress() + " and " + added.peerAddress()
                        + " cannot reach each other. Use loopback for all members or for none");
            }
        }
        return new Cluster(
                Stream.concat(members.stream(), Stream.of(added)).toList(), names, platform, multicastName, dataSize);
    }

    private List<Integer> portsInUse(Host host) {
        return isCompose()
                ? members.stream().map(Member::httpsPort).toList()
                : members.stream()
                        .filter(member -> member.host().machine().equals(host.machine()))
                        .flatMap(member -> Stream.of(member.clusterPort(), member.httpsPort(), member.httpPort()))
                        .toList();
    }

    /** Returns the names and addresses for the certificate of a member. */
    List<String> hostsOf(Member member) {
        return Stream.concat(Stream.of(member.host()), names.stream())
                .map(Host::name)
                .toList();
    }

    /** Returns the value of {@code concord.cluster.members}. */
    String memberList() {
        return members.stream()
                .map(member -> multicastName.isPresent() ? member.id() : member.peerAddress())
                .collect(joining(","));
    }

    String endpoints() {
        return members.stream()
                .map(member ->
                        "https://" + (isCompose() ? new Host("127.0.0.1") : member.host()).withPort(member.httpsPort()))
                .collect(joining(","));
    }
}
