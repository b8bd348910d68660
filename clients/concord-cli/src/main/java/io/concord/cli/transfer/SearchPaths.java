package io.concord.cli.transfer;

import io.concord.cli.console.CommandFailure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The setting {@code search-paths} of Config Server: the folders that it reads beside the top one. Without paths, all folders count. */
record SearchPaths(List<String> paths) {
    private static final Audience ALL = new Audience(Audience.SHARED, "");
    private static final Pattern TOKEN = Pattern.compile("\\{application}|\\{profile}|\\*\\*/|.");

    SearchPaths {
        for (var path : paths) {
            if (path.replaceFirst("\\{application}", "")
                    .replaceFirst("\\{profile}", "")
                    .matches(".*[{}:'\"].*")) {
                throw CommandFailure.usage(
                        "--search-paths " + FileMistake.quoted(path)
                                + " is not supported; give a relative folder, with * and at most one {application} and one {profile}");
            }
        }
    }

    /**
     * Returns the application and the profile to which its folder limits a file; empty if the folder is not searched.
     *
     * @throws CommandFailure if the folder has several readings
     */
    Optional<Audience> scope(String file) {
        var folder = file.substring(0, file.lastIndexOf('/') + 1);
        // The longest and the shortest names differ for a path such as {application}-{profile}.
        var scopes = paths.stream()
                .flatMap(path -> Stream.of("[^/]+", "[^/]+?")
                        .map(name -> pattern(path, name).matcher(folder)))
                .filter(Matcher::matches)
                .map(match -> new Audience(group(match, "application", Audience.SHARED), group(match, "profile", "")))
                .distinct()
                .toList();
        if (paths.isEmpty() || folder.isEmpty()) {
            return Optional.of(ALL);
        }
        var widest = scopes.stream()
                .filter(scope -> scopes.stream().allMatch(scope::includes))
                .findFirst();
        if (widest.isEmpty() && !scopes.isEmpty()) {
            throw CommandFailure.usage("with these --search-paths, " + FileMistake.quoted(folder) + " can be for "
                    + scopes.stream().map(Audience::toString).collect(Collectors.joining(", or "))
                    + "; move the folder, so that it matches in one way. Nothing was changed");
        }
        return widest;
    }

    private static String group(Matcher match, String name, String otherwise) {
        return match.pattern().pattern().contains("<" + name + ">") ? match.group(name) : otherwise;
    }

    private static Pattern pattern(String path, String name) {
        return Pattern.compile(TOKEN.matcher(path.strip().replaceAll("^\\.?/+|/+$", "") + "/")
                .results()
                .map(token -> switch (token.group()) {
                    case "{application}" -> "(?<application>" + name + ")";
                    case "{profile}" -> "(?<profile>" + name + ")";
                    case "**/" -> "(?:.*/)?";
                    case "*" -> "[^/]*";
                    case "?" -> "[^/]";
                    default -> Pattern.quote(token.group());
                })
                .collect(Collectors.joining()));
    }
}
