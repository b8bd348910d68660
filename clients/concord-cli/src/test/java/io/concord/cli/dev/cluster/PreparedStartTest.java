package io.concord.cli.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.layout.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreparedStartTest {
    @TempDir
    Path home;

    @Test
    void a_new_node_gets_the_work_area_and_an_old_one_keeps_its_own() throws IOException {
        var cache = Files.createDirectories(home.resolve("prepared/output/concord/workarea/platform"))
                .resolve("feature.cache");
        var node = new NodeFiles(home.resolve("n1"));
        Files.writeString(cache, "first");

        prepared().fillOutput(node);
        Files.writeString(cache, "second");
        prepared().fillOutput(node);

        assertThat(node.output().resolve("concord/workarea/platform/feature.cache"))
                .hasContent("first");
    }

    @Test
    void an_installation_without_prepared_files_changes_nothing() {
        prepared().fillOutput(new NodeFiles(home.resolve("n1")));

        assertThat(home).isEmptyDirectory();
        assertThat(prepared().sharedClasses()).isEmpty();
    }

    @Test
    void only_the_classes_of_this_java_are_shared() throws IOException {
        var directory = Files.createDirectories(home.resolve("prepared"));
        Files.createFile(directory.resolve("classes-11.0.1+1.jsa"));
        assertThat(prepared().sharedClasses()).isEmpty();

        var own = Files.createFile(directory.resolve("classes-" + System.getProperty("java.runtime.version") + ".jsa"));

        assertThat(prepared().sharedClasses()).get().asString().contains("-XX:SharedArchiveFile=" + own);
    }

    private PreparedStart prepared() {
        return PreparedStart.beside(home.resolve("wlp"));
    }
}
