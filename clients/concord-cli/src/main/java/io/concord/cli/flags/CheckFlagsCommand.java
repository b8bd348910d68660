package io.concord.cli.flags;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.flags.Flag;
import jakarta.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord flag check}. */
@Command(
        name = "check",
        description = {
            "Finds mistakes in the stored feature flags, or in a file.",
            "A file needs no cluster, unless it is a single flag that refers to shared rules."
        },
        exitCodeList = {"0:no mistakes", "3:there are mistakes", "7:the flag does not exist"})
final class CheckFlagsCommand extends RemoteCommand {
    @Mixin
    private PrefixOption prefix = new PrefixOption();

    @Parameters(arity = "0..1", paramLabel = "FLAG", description = "Key of the flag (default: all flags).")
    private @Nullable String flag;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "File to check, as 'concord flag put' would; - for standard input.")
    private @Nullable Path file;

    @Override
    public Integer call() {
        var stored = prefix.of(this::send);
        if (file != null) {
            var source = input(file);
            var document = SavedDocument.read(source);
            // A single flag needs no key to be checked.
            boolean isSingle = document.root().members().containsKey(Flag.VARIANTS);
            var key = flag == null && isSingle ? String.valueOf(file.getFileName()) : flag;
            var checked = new FlagFile(source.name(), document, key).check(stored);
            return show(checked.flags().size(), checked.findings());
        }
        var all = stored.all();
        return flag == null
                ? show(all.flags().size(), Finding.of(all))
                : show(1, Finding.of(Finding.require(flag, all.flags(), "below " + stored.prefix())));
    }

    private int show(int checked, List<Finding> findings) {
        var json = Json.createArrayBuilder();
        findings.forEach(finding -> json.add(finding.json()));
        show(
                Json.createObjectBuilder().add("checked", checked).add("mistakes", json),
                () -> findings.isEmpty()
                        ? "no mistakes in " + checked + (checked == 1 ? " flag" : " flags")
                        : findings.stream().map(Finding::toString).collect(Collectors.joining("\n")));
        return findings.isEmpty() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }
}
