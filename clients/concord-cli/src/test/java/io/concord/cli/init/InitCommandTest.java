package io.concord.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.Concord;
import io.concord.cli.console.Terminal;
import io.concord.cli.remote.AccessOptions;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Tests the files of {@code concord init}. {@code InitIT} starts a cluster with them. */
class InitCommandTest {
    @TempDir
    Path root;

    @Test
    void members_have_their_own_certificates_of_one_authority_and_share_the_secret() throws Exception {
        init(0, "n1=Host1.example n2=10.0.0.2 n3=[fd00::3] --name kv.example");

        assertThat(names("n1")).containsExactly("host1.example", "kv.example", "localhost", "127.0.0.1");
        assertThat(certificate("n2/tls.crt").getSubjectAlternativeNames()).contains(List.of(7, "10.0.0.2"));
        assertThat(names("n3")).contains("fd00:0:0:0:0:0:0:3");
        assertAccepts(certificate("client/ca.crt"), certificate("n3/tls.crt"));
        assertThat(file(".gitignore")).content().endsWith("\n*\n");
        assertThat(file("n1/tokens.secret")).hasSameTextualContentAs(file("n2/tokens.secret"));
        assertThat(file("n2/concord.env"))
                .content()
                .contains("=n1=host1.example:7800,n2=10.0.0.2:7800,n3=[fd00::3]:7800\n", "HTTPS_HOST=*\n");
        assertThat(modes("", "n1", "authority")).containsOnly("rwx------");
        assertThat(modes("n1/tls.key", "n1/tokens.secret", "authority/ca.key")).containsOnly("rw-------");
        assertThat(contents().values()).noneMatch(text -> text.contains(root.toString()));
    }

    @Test
    void members_on_one_host_get_different_ports_and_stay_on_loopback() {
        init(0, "n1=localhost n2=127.0.0.1:7900:9444 n3=127.0.0.1");

        assertThat(file("n3/concord.env"))
                .content()
                .contains("n3=127.0.0.1:7801\n", "HTTPS_PORT=9445\n", "HTTP_PORT=9082\n", "HTTPS_HOST=127.0.0.1\n");
    }

    @Test
    void a_moved_profile_finds_its_authority_and_the_first_token_needs_no_token_file() throws IOException {
        init(0, "n1=[::1]");
        var moved = Files.move(file("client"), root.resolve("moved"));

        var access = new AccessOptions(Map.of(
                        "CONCORD_PROFILES", moved + "/profiles.properties", "CONCORD_TOKEN_FILE", moved + "/missing"))
                .accessWith("proof");

        assertThat(access.authorities()).contains(moved.resolve("ca.crt"));
        assertThat(access.endpoints()).containsExactly(URI.create("https://[::1]:9443"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --compose                   | name the members
            n1=                         | is not a member
            n1=a,n2=b                   | blanks between the members
            n1=fd00::1                  | [fd00::1]
            n1=https://a                | is not a member
            ../n1=a                     | is not the id
            n1=my_host                  | is not a host
            n1=10.0.0.256               | is not a host
            n1=7800                     | is not a host
            n1=[fe80::1%eth0]           | is not a host
            n1=0.0.0.0                  | address of one machine
            n1=a --name $HOST           | is not a host
            n1=a:70000                  | 1 to 65535
            n1=a n2=a:9443              | used twice
            n1=a N1=b                   | already a member
            client=a                    | Choose another id
            n1=localhost n2=b           | cannot reach each other
            --compose n1=a              | name of the service
            --compose n1 --image a}b    | is not an image
            --containers n1=localhost   | the container itself
            --containers --compose n1   | choose one
            --containers --add n2       | leave out --containers
            --multicast --add n2        | leave out --multicast
            --multicast --compose n1    | machines on one network
            --multicast --containers n1 | machines on one network
            --renew n1                  | renews all members
            n1 --data-size 10           | such as 1500MB or 10GB
            n1 --data-size 0GB          | is not a size
            --add n2 --data-size 1GB    | leave out --data-size
            """)
    void bad_input_is_explained_and_writes_nothing(String arguments, String message) {
        assertThat(init(2, arguments)).contains(message);

        assertThat(root).isEmptyDirectory();
    }

    @Test
    void a_refused_command_changes_no_file() throws IOException {
        assertThat(init(1, "--renew")).contains("there is no", "--dir");
        init(0, "n1");
        Files.createDirectory(file("n3"));
        var before = contents();

        assertThat(init(1, "n1")).contains("overwrites nothing");
        assertThat(init(1, "--add n2 n3")).contains("overwrites nothing");
        assertThat(init(2, "--add n1")).contains("already a member");
        try (var other = new StagedFiles(file(""))) {
            other.folder("n4", "rwx------");
            assertThat(init(1, "--renew")).contains("another 'concord init'");
        }

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void a_wrong_or_damaged_key_of_the_authority_is_refused() throws IOException {
        init(0, "n1");

        Files.writeString(file("authority/ca.key"), Files.readString(file("n1/tls.key")));
        assertThat(init(1, "--renew")).contains("is not the key of");
        Files.writeString(file("authority/ca.key"), "");
        assertThat(init(1, "--add n2")).contains("the key of the authority cannot be read");
    }

    @Test
    void a_new_folder_can_found_a_cluster_for_one_day() throws IOException {
        createAt(Instant.parse("2026-03-01T10:00:00.5Z"));

        assertThat(file("n1/founding/bootstrap")).content().endsWith("\nvalid-until=2026-03-02T10:00:00Z\n");
    }

    @Test
    void an_added_member_does_not_found_and_needs_no_folder_of_another_member() throws Exception {
        init(0, "n1=a --name kv.example");
        var moved = Files.move(file("n1"), root.resolve("n1"));

        assertThat(init(0, "--add n2=a")).contains("member add n2", "MEMBERS=n1=a:7800,n2=a:7801\n");

        assertThat(file("n2/founding")).isEmptyDirectory();
        assertThat(file("n2/tokens.secret")).hasSameTextualContentAs(moved.resolve("tokens.secret"));
        assertThat(names("n2")).contains("kv.example");
        assertAccepts(certificate("../n1/ca.crt"), certificate("n2/tls.crt"));
    }

    @Test
    void a_renewal_changes_only_keys_and_certificates_and_keeps_their_modes() throws Exception {
        init(0, "n1");
        Files.delete(file("n1/founding/bootstrap"));
        Files.setPosixFilePermissions(file("n1/tls.key"), PosixFilePermissions.fromString("rw-r-----"));
        var before = contents();

        assertThat(init(0, "--renew --name kv.example")).contains("Clients need no change");

        var changed = contents();
        changed.entrySet().removeAll(before.entrySet());
        assertThat(changed).containsOnlyKeys("n1/tls.crt", "n1/tls.key", "authority/cluster.properties");
        assertThat(modes("n1/tls.key")).containsOnly("rw-r-----");
        assertThat(names("n1")).contains("n1", "kv.example");
    }

    @Test
    void an_authority_near_its_end_is_extended_and_old_and_new_files_accept_each_other() throws Exception {
        createAt(Instant.now().minus(Duration.ofDays(3000)));
        new ClusterFolders(file(""), Clock.offset(Clock.systemUTC(), Duration.ofDays(-700))).renew(List.of());
        var oldAuthority = certificate("client/ca.crt");
        var oldMember = certificate("n1/tls.crt");
        assertThat(init(1, "--add n2")).contains("--renew");

        assertThat(init(0, "--renew")).contains("Give client/ca.crt to every client");

        assertThat(certificate("n1/tls.crt").getNotAfter()).isAfter(oldAuthority.getNotAfter());
        assertThat(certificate("client/ca.crt")).isEqualTo(certificate("n1/ca.crt"));
        assertAccepts(oldAuthority, certificate("n1/tls.crt"));
        assertAccepts(certificate("n1/ca.crt"), oldMember);
        init(0, "--add n2");
    }

    @Test
    void a_description_without_members_is_refused() throws IOException {
        var empty = Files.createFile(root.resolve("cluster.properties"));

        assertThatThrownBy(() -> Cluster.read(empty)).hasMessageContaining("lists no members");
    }

    @Test
    void compose_gets_open_folders_in_a_private_directory_and_its_file_keeps_edits() throws IOException {
        init(0, "--compose n1 --image example/concord:2");
        Files.writeString(
                file("compose.yaml"), Files.readString(file("compose.yaml")).replace(":-1g", ":-4g"));

        init(0, "--add n2");

        Map<String, Object> compose = new Yaml().load(Files.readString(file("compose.yaml")));
        assertThat(compose).containsEntry("name", "mycluster");
        assertThat(compose)
                .extractingByKey("services")
                .extracting("n2")
                .asString()
                .contains("127.0.0.1:9444:9443", ":-4g", "example/concord:2");
        assertThat(compose).extractingByKey("volumes").asString().contains("n1-data", "n2-data");
        assertThat(file("n2/concord.env")).content().contains("n2=n2:7800", "HTTPS_PORT=9443", "HTTP_PORT=9080");
        assertThat(modes("", "n1", "n1/founding", "n1/tls.key", "authority/ca.key"))
                .containsExactly("rwx------", "rwxr-xr-x", "rwxrwxrwx", "rw-r--r--", "rw-------");
    }

    @Test
    void containers_advertise_their_published_ports_also_when_they_are_added() throws IOException {
        init(0, "--containers n1=10.0.0.1");

        assertThat(init(0, "--add n2=[fd00::2]:7900:8443")).contains("-p 8443:8443 -p 7900:7900");

        assertThat(file("n1/concord.env")).content().contains("ADVERTISED_ADDRESS=10.0.0.1:7800\n");
        assertThat(file("n2/concord.env"))
                .content()
                .contains("ADVERTISED_ADDRESS=[fd00::2]:7900\n")
                .doesNotContain("JVM_ARGS");
        assertThat(modes("n2/tls.key", "n2/tokens.secret")).containsOnly("rw-------");
    }

    @Test
    void kept_folders_and_the_profile_get_the_added_members_and_keep_their_edits() throws IOException {
        init(0, "n1=a");
        var settings = file("n1/concord.env");
        var edited = Files.readString(settings).replace("n1=a:7800", "n1=moved:7800,n2=early:7800") + "# edited\n";
        Files.writeString(settings, edited);

        init(0, "--add n2=b");
        init(0, "--add n3=c");

        assertThat(settings).hasContent(edited.replace("early:7800", "early:7800,n3=c:7800"));
        assertThat(modes("n1/concord.env")).containsOnly("rw-------");
        assertThat(file("n1/founding/bootstrap"))
                .content()
                .contains("\nvalid-until=")
                .endsWith("Z\nadded=n2\nadded=n3\n");
        assertThat(file("n2/concord.env")).content().contains("n2=b:7800,n3=c:7800\n");
        assertThat(file("n2/founding")).isEmptyDirectory();
        assertThat(file("client/profiles.properties"))
                .content()
                .contains("=https://a:9443,https://b:9443,https://c:9443\n");
    }

    @Test
    void members_with_multicast_list_only_ids_and_share_a_name_of_their_own() throws IOException {
        var printed = init(0, "--multicast n1");
        init(0, "--renew");
        init(0, "--add n2=10.0.0.2:7900");

        var name = Cluster.read(file("authority/cluster.properties"))
                .multicastName()
                .orElseThrow();
        var shared = List.of("MEMBERS=n1,n2\n", "DISCOVERY=multicast\n", "CLUSTER_NAME=" + name + "\n");
        assertThat(printed).containsPattern("token create root .*--cluster " + name);
        assertThat(name).matches("concord-\\w{8}");
        assertThat(file("n1/concord.env")).content().contains(shared).doesNotContain("CLUSTER_HOST=");
        assertThat(file("n2/concord.env"))
                .content()
                .contains(shared)
                .contains("CLUSTER_HOST=10.0.0.2\n", "CLUSTER_PORT=7900\n");
    }

    @ParameterizedTest
    @CsvSource({"1MB, 1, 10", "1500MB, 4, 10", "10GB, 27, 39", "10Gi, 28, 41"})
    void the_size_of_the_data_sets_the_heap_also_of_added_members(String size, int heapGib, int diskGib) {
        assertThat(init(0, "n1 --data-size " + size)).contains("a disk of " + diskGib + " GiB");
        init(0, "--renew");
        init(0, "--add n2");

        assertThat(file("n1/concord.env")).content().contains("JVM_ARGS=-Xmx" + heapGib + "g\n");
        assertThat(file("n2/concord.env")).content().contains("JVM_ARGS=-Xmx" + heapGib + "g\n");
    }

    @Test
    void the_size_of_the_data_sets_memory_and_start_of_compose() {
        init(0, "--compose n1 --data-size 10GB");

        assertThat(file("compose.yaml")).content().contains("${CONCORD_MEMORY:-44g}", "start_period: 720s");
    }

    @Test
    void the_size_of_the_data_sets_memory_and_start_of_containers() {
        assertThat(init(0, "--containers n1 --data-size 10GB"))
                .contains("--memory 44g ", "--health-start-period 720s ");
    }

    private void createAt(Instant time) throws IOException {
        new ClusterFolders(file(""), Clock.fixed(time, ZoneOffset.UTC))
                .create(Cluster.empty(Platform.MACHINES).withMembers(List.of("n1")), "");
    }

    private String init(int exitCode, String arguments) {
        var text = new StringWriter();
        var words = Stream.concat(Stream.of("init", "--dir", file("").toString()), Stream.of(arguments.split(" ")));
        assertThat(Concord.run(Terminal.plain(text, text), words.toArray(String[]::new)))
                .as("%s", text)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private Path file(String name) {
        return root.resolve("my cluster").resolve(name);
    }

    private String[] modes(String... names) throws IOException {
        var modes = new String[names.length];
        for (int i = 0; i < names.length; i++) {
            modes[i] = PosixFilePermissions.toString(Files.getPosixFilePermissions(file(names[i])));
        }
        return modes;
    }

    private Map<String, String> contents() throws IOException {
        var contents = new TreeMap<String, String>();
        try (var paths = Files.walk(file(""))) {
            for (var path : paths.toList()) {
                contents.put(
                        file("").relativize(path).toString(), Files.isDirectory(path) ? "" : Files.readString(path));
            }
        }
        return contents;
    }

    private List<String> names(String id) throws Exception {
        return certificate(id + "/tls.crt").getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private X509Certificate certificate(String name) throws Exception {
        try (var in = Files.newInputStream(file(name))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static void assertAccepts(X509Certificate authority, X509Certificate member) throws Exception {
        var parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(member)), parameters);
    }

    @Test
    void the_certificate_of_the_authority_can_stand_among_others() throws IOException {
        init(0, "n1");
        var own = Files.readString(file("authority/ca.crt"));
        Files.writeString(
                file("authority/ca.crt"), Files.readString(file("n1/tls.crt")) + own.strip() + "\uFEFF" + own);

        init(0, "--add n2");

        assertThat(file("n2/ca.crt")).content().contains(own);
    }
}
