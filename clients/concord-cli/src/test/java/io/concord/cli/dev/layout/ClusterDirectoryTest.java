package io.concord.cli.dev.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.console.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDirectoryTest {
    @TempDir
    Path temporary;

    private ClusterDirectory directory() {
        return new ClusterDirectory(temporary.resolve("data"));
    }

    @Test
    void other_users_cannot_read_the_directory() throws Exception {
        directory().prepare();
        directory().writeAuthHeader("token");

        assertThat(mode(directory().root())).isEqualTo("rwx------");
        assertThat(mode(directory().authHeader())).isEqualTo("rw-------");
        assertThat(directory().authHeader()).hasContent("Authorization: Bearer token");
    }

    @Test
    void the_keys_of_a_node_have_a_private_password_and_those_of_an_earlier_release_are_deleted() throws Exception {
        var node = directory().node("n1");
        var keys = Files.createDirectories(node.output().resolve("concord/resources/security"))
                .resolve("https.p12");
        Files.writeString(keys, "of an earlier release");

        node.prepare();

        var passwords = node.variables().resolve("passwords.properties");
        var made = Files.readString(passwords);
        assertThat(made).matches("keystore_password=[\\w-]{43}\n");
        assertThat(mode(passwords)).isEqualTo("rw-------");
        assertThat(keys).doesNotExist();

        Files.writeString(keys, "of this release");
        node.prepare();

        assertThat(passwords).hasContent(made);
        assertThat(keys).exists();
    }

    /** Before JDK 17.0.14, {@code createDirectories} refuses a symbolic link to a directory. */
    @Test
    void the_directory_may_be_a_symbolic_link() throws Exception {
        var volume = Files.createDirectory(temporary.resolve("volume"));
        Files.createSymbolicLink(directory().root(), volume);

        directory().prepare();

        assertThat(mode(volume)).isEqualTo("rwx------");
    }

    @Test
    void written_settings_can_be_read() {
        directory().prepare();
        var settings = new ClusterSettings(5, 9180, 7900);

        directory().write(settings);

        assertThat(directory().settings()).contains(settings);
    }

    @Test
    void another_number_of_nodes_is_refused_with_both_numbers() {
        var three = new ClusterSettings(3, 9080, 7800);
        var five = new ClusterSettings(5, 9080, 7800);

        assertThatThrownBy(() -> five.requireSameNodes(three, directory()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("belongs to a cluster of 3 nodes")
                .hasMessageContaining("with --nodes 5")
                .hasMessageContaining("Start it with --nodes 3")
                .hasMessageContaining("--data DIR");
    }

    @Test
    void settings_of_a_later_format_are_refused() throws Exception {
        directory().prepare();
        Files.writeString(directory().root().resolve("cluster.properties"), "format=3\nnodes=3\n");

        assertThatThrownBy(() -> directory().settings()).hasMessageContaining("has format 3");
    }

    @Test
    void damaged_settings_are_refused_with_the_name_of_the_setting() throws Exception {
        directory().prepare();
        Files.writeString(directory().root().resolve("cluster.properties"), "format=1\nnodes=many\n");

        assertThatThrownBy(() -> directory().settings()).hasMessageContaining("nodes is 'many', not a number");
    }

    @Test
    void a_directory_with_other_files_is_refused() throws Exception {
        Files.createDirectories(directory().root());
        Files.writeString(directory().root().resolve("thesis.txt"), "ten years");

        assertThatThrownBy(() -> directory().requireOwn())
                .hasMessageContaining("is not empty and holds no Concord cluster");
    }

    @Test
    void a_path_that_cannot_be_written_is_reported() throws Exception {
        Files.writeString(temporary.resolve("data"), "a file");

        assertThatThrownBy(() -> directory().prepare())
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("cannot write " + directory().root())
                .hasMessageContaining("--data DIR");
    }

    private static String mode(Path file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
