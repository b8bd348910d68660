package io.concord.cli.transfer;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.InputFile;
import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that read a directory for Spring Cloud Config Server, for {@code @Mixin}. */
public final class ConfigServerOptions {
    private static final String SERVED_PREFIX = "config/";

    @Option(
            names = "--application",
            paramLabel = "NAME",
            split = ",",
            description =
                    "For config-server: an application, if a name such as vets-service.yml is ambiguous. Can be repeated.")
    private List<String> applications = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "PATH",
            description = "For config-server: a file or folder in the directory to leave out. Can be repeated.")
    private List<Path> excluded = new ArrayList<>();

    @Option(
            names = "--search-paths",
            paramLabel = "PATH",
            split = ",",
            description =
                    "For config-server: the search-paths of Config Server, such as '{profile}'. Other folders are left out.")
    private List<String> searchPaths = new ArrayList<>();

    /** Returns whether the format is the one for these options, and refuses them for all others. */
    public boolean applyTo(@Nullable FileFormat format) {
        if (format != FileFormat.CONFIG_SERVER
                && !(applications.isEmpty() && excluded.isEmpty() && searchPaths.isEmpty())) {
            throw CommandFailure.usage("--search-paths, --application and --exclude need --format config-server");
        }
        return format == FileFormat.CONFIG_SERVER;
    }

    /** Returns the folder for the value of {@code --prefix}. */
    static String folder(String prefix) {
        return prefix.isEmpty() ? SERVED_PREFIX : prefix.endsWith("/") ? prefix : prefix + "/";
    }

    /** Checks all files, and finds their entries. At a terminal, it may ask. */
    ConfigDirectory read(InputFile directory, StoredFolder stored, Terminal terminal) {
        if (!stored.prefix().equals(SERVED_PREFIX)) {
            terminal.warn("clients of Config Server get only the files with --prefix " + SERVED_PREFIX);
        }
        try {
            var search = new SearchPaths(searchPaths);
            var files = checked(searched(found(directory.path(), terminal), search, terminal), terminal);
            return new ConfigDirectory(
                    directory.name(),
                    new Audiences(applications, search, stored.audiences(), terminal).place(files),
                    stored);
        } catch (IOException e) {
            throw directory.unreadable("the files", e);
        } catch (FileMistake e) {
            throw CommandFailure.local(directory.name() + ": " + e.getMessage() + ". Nothing was changed", e);
        }
    }

    private List<FileEntry> found(Path directory, Terminal terminal) throws IOException {
        for (var path : excluded) {
            if (path.isAbsolute() || !Files.exists(directory.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
                throw CommandFailure.usage("--exclude " + FileMistake.quoted(path.toString())
                        + " matches nothing; give a path relative to " + directory);
            }
        }
        var files = new ArrayList<FileEntry>();
        var others = new TreeSet<String>();
        DirectoryReader.read(directory, files::add, hidden -> {}, path -> {
            if (excluded.stream().map(Path::normalize).anyMatch(path::equals)) {
                return false;
            }
            boolean isWanted = SpringFile.hasExtension(path.toString()) || Files.isDirectory(directory.resolve(path));
            if (!isWanted) {
                others.add(path.toString());
            }
            return isWanted;
        });
        if (!others.isEmpty()) {
            terminal.warn("Concord serves only YAML and properties, so these files are left out: "
                    + ConfigDirectory.some(List.copyOf(others)));
        }
        files.sort(Comparator.comparing(FileEntry::key));
        return files;
    }

    private static List<FileEntry> searched(List<FileEntry> files, SearchPaths search, Terminal terminal) {
        var outside = files.stream()
                .map(FileEntry::key)
                .filter(path -> search.scope(path).isEmpty())
                .toList();
        if (!outside.isEmpty()) {
            terminal.warn(
                    "these files are outside of --search-paths, and are left out: " + ConfigDirectory.some(outside));
        }
        return files.stream().filter(file -> !outside.contains(file.key())).toList();
    }

    /** Names the mistakes of all files, so that one run of a pipeline shows them. */
    private static List<SpringFile> checked(List<FileEntry> found, Terminal terminal) throws IOException {
        var files = new ArrayList<SpringFile>();
        for (var file : found) {
            Consumer<String> warnings = text -> terminal.warn(FileMistake.quoted(file.key()) + ": " + text);
            try {
                files.add(SpringFile.read(file, warnings));
            } catch (FileMistake e) {
                warnings.accept(e.getMessage());
            }
        }
        if (files.size() < found.size()) {
            throw new FileMistake(
                    0,
                    (found.size() - files.size()) + " of " + found.size()
                            + " files cannot be read; correct them, or leave them out with --exclude");
        }
        return files;
    }

    /** Returns whether a file, stored under its own name, looks like one for Config Server that no application would read. */
    static boolean isUnread(String path) {
        return SpringFile.hasExtension(path)
                && !path.matches("(.*/)?(%[^/]+\\.)?(application|microprofile-config)[-.][^/]*");
    }
}
