package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds the site of the manual, and searches it. Needs {@code python3} and {@code node} on the {@code PATH}. */
@BesideSharedCluster
@Tag("wide")
class ManualSiteIT {
    private static final Path SITE = Clusters.projectHome().resolve("target/manual/site");

    /** Questions of a newcomer, each with the page that answers it. */
    private static final Map<String, String> ANSWERS = Map.ofEntries(
            Map.entry("stale", "caches/cache-consistency"),
            Map.entry("Redis", "caches/move-caches"),
            Map.entry("backup", "operations/backup"),
            Map.entry("507", "reference/alerts"),
            Map.entry("Kubernetes", "operations/kubernetes"),
            Map.entry("TTL", "caches/size-and-expiry"),
            Map.entry("rollback", "caches/transactions"),
            Map.entry("certificate", "operations/tls"),
            Map.entry("cluster down", "caches/outages"),
            Map.entry("distributed lock", "coordination/coordination"),
            Map.entry("stampede", "reference/cache-loads"),
            Map.entry("thundering herd", "reference/cache-loads"),
            Map.entry("write-through", "caches/jcache"),
            Map.entry("read-through", "caches/jcache"),
            Map.entry("invalidation", "caches/evictions"),
            Map.entry("cache-aside", "caches/direct-puts"),
            Map.entry("refresh-ahead", "caches/size-and-expiry"),
            Map.entry("client-side caching", "reference/near-cache-modes"),
            Map.entry("maxmemory", "shared/memory"),
            Map.entry("fencing token", "coordination/coordination"),
            Map.entry("rate limit", "shared/rate-limits"));

    /** An element or a style that makes the browser load an address with a host. */
    private static final Pattern LOAD_FROM_HOST =
            Pattern.compile("(?:<\\w[^<>]* src=|<link [^<>]*href=|url\\(|@import )[\"']?(?:https?:)?//[^\"')]*");

    /** The build fails on a broken link or anchor, and on a page that the index lacks. */
    @BeforeAll
    static void build() throws IOException {
        run(Shell.command("build-manual", "--no-maven"));
    }

    @Test
    void the_search_finds_the_right_page_among_the_first_three() throws IOException {
        var questions = List.copyOf(ANSWERS.keySet());

        var results = run("node src/test/resources/search-site.cjs '%s' '%s'"
                        .formatted(SITE, String.join("' '", questions)))
                .lines()
                .toList();

        assertSoftly(softly -> {
            for (var i = 0; i < questions.size(); i++) {
                softly.assertThat(Pattern.compile(" ")
                                .splitAsStream(results.get(i))
                                .limit(3))
                        .as("the first results for '%s'", questions.get(i))
                        .contains("docs/" + ANSWERS.get(questions.get(i)) + ".html");
            }
        });
    }

    @Test
    void no_page_loads_anything_from_another_host() throws IOException {
        for (var file : ManualLinksTest.files(SITE)) {
            if (file.toString().matches(".*\\.(html|css|svg)")) {
                assertThat(LOAD_FROM_HOST.matcher(Files.readString(file)).results())
                        .as("addresses in %s", file)
                        .map(MatchResult::group)
                        .isEmpty();
            }
        }
    }

    @Test
    void the_navigation_leads_to_the_javadoc_of_the_released_types_only() throws IOException {
        assertThat(SITE.resolve("index.html")).content().contains("href=\"javadoc/index.html\"");
        assertThat(Files.readString(SITE.resolve("javadoc/type-search-index.js")))
                .contains("\"io.concord.client\"", "\"io.concord.jcache.api\"", "\"io.concord.spring.boot\"")
                .doesNotContain(".internal", "io.concord.core", "io.concord.cache", "StoresOfThisJvm");
    }

    @Test
    void the_pictures_match_their_script_and_the_published_figures() throws IOException {
        assertThat(run("python3 ../docs/pictures/draw.py --check")).isEmpty();
    }

    private static String run(String line) throws IOException {
        var ended = new Shell(Map.of()).start(line).await(Duration.ofMinutes(10));
        assertThat(ended.exitCode())
                .withFailMessage("%s failed:%n%s%s", line, ended.out(), ended.err())
                .isZero();
        return ended.out();
    }
}
