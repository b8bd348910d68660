package io.concord.cli.transfer;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import io.concord.core.protocol.properties.Activation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides which application and profile each file is for. Config Server need not decide: it serves {@code vets-service.yml} both to
 * {@code vets-service}, and to {@code vets} with the profile {@code service}.
 */
final class Audiences {
    private static final List<String> USUAL_PROFILES = List.of(
            "default local dev development test qa uat stage staging preprod prod production docker cloud kubernetes k8s"
                    .split(" ", -1));

    private static final String SEARCH_ADVICE =
            "Give the search-paths of your Config Server: --search-paths '{profile}' or '{application}'"
                    + " if the folders have such names, or '**' if their names mean nothing";

    private final List<String> named;
    private final SearchPaths search;
    private final Set<Audience> stored;
    private final Terminal terminal;
    private final Set<String> applications = new HashSet<>();
    private final Set<String> profiles = new HashSet<>(USUAL_PROFILES);
    /** The profiles that are not guessed from the name of a file. */
    private final Set<String> certainProfiles = new HashSet<>(USUAL_PROFILES);

    private final Set<String> ignoredFolders = new TreeSet<>();

    /** @param named the applications that the user has named */
    Audiences(List<String> named, SearchPaths search, Set<Audience> stored, Terminal terminal) {
        this.search = search;
        this.named = named;
        this.stored = stored;
        this.terminal = terminal;
        stored.forEach(this::learn);
    }

    /**
     * Returns the files by the names of their entries.
     *
     * @throws CommandFailure if a name stays ambiguous, or two files have one entry
     */
    Map<String, SpringFile> place(List<SpringFile> files) {
        for (var file : files) {
            file.documents()
                    .forEach(document ->
                            certainProfiles.addAll(Activation.of(document).profiles()));
            certainProfiles.add(scope(file).profile());
            ofApplicationFile(file).ifPresent(this::learn);
        }
        profiles.addAll(certainProfiles);
        var placed = new TreeMap<String, SpringFile>();
        var ambiguous = new ArrayList<SpringFile>();
        // In this order, the file of an application comes before those of its profiles.
        for (var file :
                files.stream().sorted(Comparator.comparing(SpringFile::stem)).toList()) {
            ofApplicationFile(file)
                    .or(() -> evident(file))
                    .or(() -> ask(file))
                    .ifPresentOrElse(audience -> add(file, audience, placed), () -> ambiguous.add(file));
        }
        if (!ambiguous.isEmpty()) {
            throw unsettled(ambiguous);
        }
        if (!ignoredFolders.isEmpty()) {
            terminal.warn("these folders do not limit their files to a profile or an application: "
                    + ConfigDirectory.some(List.copyOf(ignoredFolders)) + ". " + SEARCH_ADVICE);
        }
        named.stream()
                .filter(name -> !applications.contains(name))
                .forEach(name -> terminal.warn("--application " + FileMistake.quoted(name) + " matches no file"));
        return placed;
    }

    private void add(SpringFile file, Audience audience, Map<String, SpringFile> placed) {
        if (search.paths().isEmpty()) {
            checkFolders(file, audience);
        }
        requireOneProfile(file, audience);
        var name = audience.entry(file.extension());
        var other = placed.put(name, file);
        if (other != null) {
            throw CommandFailure.local(FileMistake.quoted(other.path()) + " and " + FileMistake.quoted(file.path())
                    + " are both for " + audience + "; merge them, or leave one out with --exclude. "
                    + (ignoredFolders.isEmpty() ? "" : SEARCH_ADVICE + ". ") + "Nothing was changed");
        }
        if (!stored.contains(audience)) {
            explain(file, audience);
        }
        learn(audience);
    }

    /** Without search paths, the meaning of a folder is unknown. */
    private void checkFolders(SpringFile file, Audience audience) {
        for (var folder : file.folders()) {
            boolean isApplication = folder.equals(audience.application());
            if (folder.equals("config")
                    || folder.equals(audience.profile())
                    || (isApplication
                            && (named.contains(folder)
                                    || file.stem().startsWith(folder)
                                    || file.namesApplication(folder)))) {
                continue;
            }
            if ((isApplication ? certainProfiles : profiles).contains(folder.toLowerCase(Locale.ROOT))) {
                throw CommandFailure.usage(FileMistake.quoted(file.path()) + " would be for " + audience
                        + ", but the folder " + FileMistake.quoted(folder) + " has the name of a profile. "
                        + SEARCH_ADVICE + ". Nothing was changed");
            }
            if (!isApplication) {
                ignoredFolders.add(folder);
            }
        }
    }

    /** Warns unless the reading is the only likely one. */
    private void explain(SpringFile file, Audience audience) {
        var rival = first(
                file,
                reading -> !reading.application().equals(audience.application())
                        && (audience.isShared()
                                ? !certainProfiles.contains(audience.profile())
                                : !reading.isShared() && applications.contains(reading.application())));
        boolean isObvious =
                (file.stem().startsWith(audience.application()) || !scope(file).isShared())
                        && profiles.contains(audience.profile());
        if (rival.isPresent() || !isObvious) {
            terminal.warn(FileMistake.quoted(file.path()) + " is only for " + audience
                    + rival.map(reading -> ". If that is wrong, give " + advice(reading))
                            .orElse(""));
        }
    }

    private static String advice(Audience reading) {
        return "--application " + FileMistake.quoted(reading.application()) + " for " + reading;
    }

    private Audience scope(SpringFile file) {
        return search.scope(file.path()).orElseThrow();
    }

    /** Returns the readings of the name that its folder allows, the longest application first. */
    private List<Audience> readings(SpringFile file) {
        var scope = scope(file);
        var readings = Audience.readings(file.stem()).stream()
                .flatMap(reading -> reading.within(scope).stream())
                .toList();
        if (readings.isEmpty()) {
            throw misplaced(file);
        }
        return readings;
    }

    private CommandFailure misplaced(SpringFile file) {
        return CommandFailure.local(FileMistake.quoted(file.path()) + " is in a folder for " + scope(file)
                + ", but is named for another application or profile. Move it, leave it out with --exclude,"
                + " or name its application with --application. Nothing was changed");
    }

    /** Refuses a name such as {@code prod/orders-dev.yml}, because an entry has only one profile. */
    private void requireOneProfile(SpringFile file, Audience audience) {
        var scope = scope(file);
        boolean hasTwo = scope.isShared()
                && Audience.readings(file.stem()).stream()
                        .anyMatch(reading -> reading.within(scope).isEmpty()
                                && (reading.isShared()
                                        || applications.contains(reading.application())
                                        || profiles.contains(reading.profile())));
        if (hasTwo
                && !named.contains(audience.application())
                && !applications.contains(audience.application())
                && !file.namesApplication(audience.application())) {
            throw misplaced(file);
        }
    }

    private void learn(Audience audience) {
        applications.add(audience.application());
        profiles.add(audience.profile());
    }

    /** Places {@code application.yml} and its profiles by their folder. */
    private Optional<Audience> ofApplicationFile(SpringFile file) {
        if (first(
                        file,
                        reading -> named.contains(reading.application())
                                || stored.contains(reading)
                                || file.namesApplication(reading.application())
                                || file.folder().equals(reading.application())
                                || (!reading.isShared() && applications.contains(reading.application())))
                .filter(reading -> !reading.isShared())
                .isPresent()) {
            return Optional.empty();
        }
        var folder = !search.paths().isEmpty()
                        || file.folder().isEmpty()
                        || file.folder().equals("config")
                ? Audience.SHARED
                : file.folder();
        return Audience.ofEntry(folder + "/" + file.stem() + file.extension())
                .flatMap(reading -> reading.within(scope(file)));
    }

    private Optional<Audience> evident(SpringFile file) {
        return first(file, reading -> named.contains(reading.application()))
                .or(() -> only(file, reading -> true))
                .or(() -> only(file, reading -> !reading.isShared() && stored.contains(reading)))
                .or(() -> only(file, reading -> file.namesApplication(reading.application())))
                .or(() -> first(
                        file,
                        reading -> (applications.contains(reading.application())
                                        || file.folder().equals(reading.application()))
                                && (reading.profile().isEmpty() || profiles.contains(reading.profile()))));
    }

    private Optional<Audience> first(SpringFile file, Predicate<Audience> fits) {
        return readings(file).stream().filter(fits).findFirst();
    }

    private Optional<Audience> only(SpringFile file, Predicate<Audience> fits) {
        var fitting = readings(file).stream().filter(fits).toList();
        return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
    }

    private Optional<Audience> ask(SpringFile file) {
        return terminal.choose("What is " + FileMistake.quoted(file.path()) + " for?", readings(file));
    }

    private CommandFailure unsettled(List<SpringFile> files) {
        var message = new StringBuilder(
                "the names of these files are ambiguous. Nothing was changed. Choose one option for each file:");
        for (var file : files) {
            message.append("\n  " + FileMistake.quoted(file.path()));
            readings(file).forEach(reading -> message.append("\n    " + advice(reading)));
        }
        return CommandFailure.usage(message.toString());
    }
}
