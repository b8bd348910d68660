package io.concord.cli.transfer;

import io.concord.cli.console.InputFile;
import io.concord.cli.console.Terminal;
import io.concord.cli.remote.RemoteCluster;
import jakarta.json.JsonObject;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The differences between a prefix and a file: what an import that prunes would change.
 *
 * @param format null to find it by the file's name and contents
 */
public record FileDiff(InputFile file, @Nullable FileFormat format, String namespace, String prefix) {
    /**
     * Passes on at least one answer of a dry run, in which {@code before} is the cluster's entry and {@code after} the file's.
     *
     * @throws io.concord.cli.console.CommandFailure if the file has a mistake, or the cluster refuses
     */
    public void forEachPage(RemoteCluster cluster, Terminal terminal, Consumer<JsonObject> page) {
        try (var input = file.repeatable()) {
            var source = EntryFile.of(input, format);
            var selection = Selection.of(source, namespace, prefix, null).withLeaseTtl("keep");
            new Import(cluster, terminal, source, selection)
                    .run(new Import.Mode(true, true, UnaryOperator.identity()), page);
        }
    }
}
