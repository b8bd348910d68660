package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers find the manual from messages, alerts and comments, and can follow its links in the archive. */
class ManualLinksTest {
    private static final Pattern PAGE =
            Pattern.compile("(?:['\"]([A-Z][\\w ,-]+)['\"] in )?(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final Pattern TITLE = Pattern.compile("he page '?([A-Z][\\w ]+?)'? of the manual");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)[)#]");

    /** Folders with the output of builds, or with the frozen files of releases. */
    private static final Pattern SKIPPED = Pattern.compile("target|node_modules|released|\\..*");

    @Test
    void every_page_and_section_that_a_file_names_exists() throws IOException {
        var titles = new ArrayList<String>();
        for (var page : Runbook.documents()) {
            titles.add(headings(Runbook.file(page)).get(0));
        }
        var checked = 0;
        for (var file : files(Runbook.HOME)) {
            for (var named : all(PAGE, "docs/", file)) {
                var page = Runbook.file(named.group(2));
                var section = named.group(1) == null ? named.group(3) : named.group(1);
                assertThat(page).as("page in %s", file).exists();
                if (section != null) {
                    assertThat(headings(page))
                            .as("section in %s", file)
                            .map(DocumentsTest::anchor)
                            .contains(DocumentsTest.anchor(section));
                }
                checked++;
            }
            for (var named : all(TITLE, "of the manual", file)) {
                assertThat(titles)
                        .as("'%s' in %s", named.group(1), file)
                        .anyMatch(title -> title.startsWith(named.group(1)));
            }
        }
        assertThat(checked).isGreaterThan(50);
    }

    @Test
    void the_manual_for_the_archive_has_every_linked_file(@TempDir Path directory) throws Exception {
        var manual = directory.resolve("the manual");

        var copy = new ProcessBuilder(Runbook.file("deploy/copy-manual").toString(), manual.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(copy.getInputStream()).hasContent("");
        assertThat(copy.waitFor()).isZero();
        assertThat(Runbook.documents()).allMatch(page -> Files.exists(manual.resolve(page)));
        for (var file : files(manual)) {
            if (file.toString().endsWith(".md")) {
                for (var link : all(LINK, "](", file)) {
                    assertThat(file.resolveSibling(link.group(1)))
                            .as("link in %s", file)
                            .exists();
                }
            }
        }
    }

    private static List<String> headings(Path page) throws IOException {
        return all(HEADING, "#", page).stream().map(heading -> heading.group(1)).toList();
    }

    /** @param part text that every match contains; looking for it first saves most of the time */
    private static List<MatchResult> all(Pattern pattern, String part, Path file) throws IOException {
        var text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.contains(part) ? pattern.matcher(text).results().toList() : List.of();
    }

    static List<Path> files(Path folder) throws IOException {
        var found = new ArrayList<Path>();
        try (var children = Files.newDirectoryStream(folder)) {
            for (var child : children) {
                if (Files.isRegularFile(child)) {
                    found.add(child);
                } else if (Files.isDirectory(child)
                        && !SKIPPED.matcher(child.getFileName().toString()).matches()) {
                    found.addAll(files(child));
                }
            }
        }
        return found;
    }
}
