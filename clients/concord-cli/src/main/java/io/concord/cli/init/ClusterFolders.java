package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.PemAuthority;
import io.concord.cli.dev.keys.RandomSecret;
import io.concord.core.format.LocalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The directory with a folder for each member, one for clients and one for the authority. Later changes need only the
 * authority's folder and the compose file, so the other folders may have moved to their machines.
 */
record ClusterFolders(Path directory, Clock clock) {
    /** How long new folders can found a cluster. Without a limit, an old copy could replace a lost cluster by an empty one. */
    static final Duration FOUNDING_TIME = Duration.ofHours(24);

    static final String SECRET = "authority/tokens.secret";
    static final String PROFILE = "client/profiles.properties";
    static final String TOKEN = "admin.token";

    private static final String DESCRIPTION = "authority/cluster.properties";
    private static final String CERTIFICATE = "authority/ca.crt";
    private static final String KEY = "authority/ca.key";
    private static final String COMPOSE = "compose.yaml";
    private static final Set<String> RESERVED = Set.of("authority", "client", COMPOSE, TOKEN);

    private static final String PRIVATE_FOLDER = "rwx------";
    private static final String PUBLIC_FOLDER = "rwxr-xr-x";
    private static final String PRIVATE = "rw-------";
    private static final String PUBLIC = "rw-r--r--";

    /**
     * @param end when the new certificates expire
     * @param oldAuthorityEnd present if the authority has got a new certificate, too
     */
    record Renewal(Cluster cluster, Instant end, Optional<Instant> oldAuthorityEnd) {}

    /** Writes the folders of a new cluster. The directory must be missing or empty. */
    void create(Cluster cluster, String image) throws IOException {
        cluster.members().forEach(ClusterFolders::requireUnreserved);
        LocalFiles.createDirectories(directory);
        try (var files = new StagedFiles(directory)) {
            requireEmpty();
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(PRIVATE_FOLDER));
            var authority = PemAuthority.create("concord", clock);
            var secret = RandomSecret.make() + "\n";
            var bootstrap = Templates.bootstrap(clock.instant().plus(FOUNDING_TIME));
            for (var member : cluster.members()) {
                certificates(files, cluster, member, authority);
                settings(files, cluster, member, secret);
                files.file(member.id() + "/founding/bootstrap", memberMode(cluster), bootstrap);
            }
            if (cluster.isCompose()) {
                var empty = Templates.compose(
                        String.valueOf(directory.toRealPath().getFileName()), image, cluster.dataSize());
                files.file(COMPOSE, PUBLIC, Templates.withServices(empty, cluster.members()));
            }
            description(files, cluster);
            authorityCertificate(files, authority);
            files.file(KEY, PRIVATE, authority.pair().key());
            files.file(SECRET, PRIVATE, secret);
            files.file(PROFILE, PUBLIC, Templates.profile(cluster));
            files.file(".gitignore", PUBLIC, "# These folders hold secrets.\n*\n");
            files.commit();
        }
    }

    /** Writes the folders of members that join the running cluster, and returns the cluster with them. */
    Cluster add(List<String> members) throws IOException {
        try (var files = change()) {
            var before = Cluster.read(directory.resolve(DESCRIPTION));
            var cluster = before.withMembers(members);
            var added = cluster.members()
                    .subList(before.members().size(), cluster.members().size());
            var authority = authority();
            if (authority.endsSoon()) {
                throw CommandFailure.local(
                        "the authority is valid until " + authority.pair().end()
                                + ", which is too short for a new certificate. First extend it with 'concord init --renew'");
            }
            for (var member : added) {
                requireNew(member);
                certificates(files, cluster, member, authority);
                settings(files, cluster, member, read("the secret for tokens", SECRET));
            }
            if (cluster.isCompose()) {
                files.file(COMPOSE, PUBLIC, Templates.withServices(read("the compose file", COMPOSE), added));
            }
            updateKept(
                    files,
                    before,
                    new Cluster(
                            added, cluster.names(), cluster.platform(), cluster.multicastName(), cluster.dataSize()));
            description(files, cluster);
            files.commit();
            return cluster;
        }
    }

    /** Tells the folders that are still here about the new members, so that none founds a cluster without asking them. */
    private void updateKept(StagedFiles files, Cluster before, Cluster added) throws IOException {
        for (var member : before.members()) {
            files.edit(
                    member.id() + "/concord.env",
                    text -> Templates.withEntries(text, "CONCORD_CLUSTER_MEMBERS", added.memberList()));
            files.edit(member.id() + "/founding/bootstrap", text -> Templates.withAdded(text, added.members()));
        }
        files.edit(PROFILE, text -> Templates.withEntries(text, "default.endpoints", added.endpoints()));
    }

    /** Gives every member a new key and certificate, also for these further names. Extends an authority that ends soon. */
    Renewal renew(List<String> names) throws IOException {
        try (var files = change()) {
            var cluster = Cluster.read(directory.resolve(DESCRIPTION)).withNames(names);
            var authority = authority();
            Optional<Instant> oldEnd = Optional.empty();
            description(files, cluster);
            if (authority.endsSoon()) {
                oldEnd = Optional.of(authority.pair().end());
                authority = authority.extended();
                authorityCertificate(files, authority);
            }
            var end = authority.pair().end();
            for (var member : cluster.members()) {
                requireUnreserved(member);
                end = certificates(files, cluster, member, authority);
            }
            files.commit();
            return new Renewal(cluster, end, oldEnd);
        }
    }

    /** Returns the end of the member's certificate. */
    private static Instant certificates(StagedFiles files, Cluster cluster, Member member, PemAuthority authority)
            throws IOException {
        var own = authority.issue(member.id(), cluster.hostsOf(member));
        files.folder(member.id(), cluster.isCompose() ? PUBLIC_FOLDER : PRIVATE_FOLDER);
        files.file(member.id() + "/ca.crt", PUBLIC, authority.pair().certificate());
        files.file(member.id() + "/tls.key", memberMode(cluster), own.key());
        files.file(member.id() + "/tls.crt", PUBLIC, own.certificate());
        return own.end();
    }

    private static void settings(StagedFiles files, Cluster cluster, Member member, String secret) throws IOException {
        files.file(member.id() + "/concord.env", memberMode(cluster), Templates.environment(cluster, member));
        files.file(member.id() + "/tokens.secret", memberMode(cluster), secret);
        files.folder(member.id() + "/founding", cluster.isCompose() ? "rwxrwxrwx" : PRIVATE_FOLDER);
    }

    /** The user of a container is unknown, so with compose only the mode of the whole directory protects the files. */
    private static String memberMode(Cluster cluster) {
        return cluster.isCompose() ? PUBLIC : PRIVATE;
    }

    private static void description(StagedFiles files, Cluster cluster) throws IOException {
        files.folder("authority", PRIVATE_FOLDER);
        files.file(DESCRIPTION, PRIVATE, cluster.text());
    }

    private static void authorityCertificate(StagedFiles files, PemAuthority authority) throws IOException {
        files.folder("client", PUBLIC_FOLDER);
        files.file("client/ca.crt", PUBLIC, authority.pair().certificate());
        files.file(CERTIFICATE, PUBLIC, authority.pair().certificate());
    }

    private PemAuthority authority() {
        return PemAuthority.read(directory.resolve(CERTIFICATE), directory.resolve(KEY), clock);
    }

    private String read(String what, String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (IOException e) {
            throw CommandFailure.unreadable(what, directory.resolve(name), e);
        }
    }

    private StagedFiles change() throws IOException {
        if (Files.notExists(directory.resolve(DESCRIPTION))) {
            throw CommandFailure.local("there is no " + directory.resolve(DESCRIPTION) + ". Name the directory that"
                    + " 'concord init' has written with --dir, or put its folder 'authority' back");
        }
        return new StagedFiles(directory);
    }

    private void requireEmpty() throws IOException {
        try (var entries = Files.list(directory)) {
            if (entries.anyMatch(entry -> !entry.endsWith(StagedFiles.FOLDER))) {
                throw CommandFailure.local(directory + " is not empty, and init overwrites nothing. Name another"
                        + " directory with --dir, or change an existing cluster with --add or --renew");
            }
        }
    }

    private void requireNew(Member member) {
        requireUnreserved(member);
        var folder = directory.resolve(member.id());
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw CommandFailure.local(folder + " exists, and init overwrites nothing. Choose another id");
        }
    }

    private static void requireUnreserved(Member member) {
        if (RESERVED.contains(member.id().toLowerCase(Locale.ROOT))) {
            throw CommandFailure.usage("'" + member.id() + "' cannot be the id of a member, because init uses that name"
                    + " in its directory. Choose another id");
        }
    }
}
