package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs released libraries that call JCache or Spring's Cache in two JVMs. Their application gets only Concord's jars and a file of settings. */
@Tag("long")
@BesideSharedCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
// Justification: each test starts the store and the instances itself, because its argument chooses their settings.
@SuppressWarnings("NullAway.Init")
class JCacheLibrariesIT {
    static final List<String> LIBRARIES =
            List.of("shiro", "resilience4j", "cayenne", "dubbo", "camel", "mybatis", "users");

    private static final String CONCORD = "io.concord.jcache.ConcordCachingProvider";
    private static final String CAFFEINE = "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider";

    /** Matches the line that a warning about a library recommends, in its form without Spring Boot. */
    private static final Pattern ADVICE = Pattern.compile("can return stale values: .*?(concord\\.client\\.[^,; ]+)");

    private Path project;
    private Path database;
    private EmbeddedConcord store;
    private OtherJvm first;
    private OtherJvm second;

    @BeforeAll
    void build(@TempDir Path directory) throws Exception {
        var copy = OutsideProject.copy(Clusters.projectHome().resolve("it-tests/src/jcache-libraries"), directory);
        copy.build("compile", "dependency:copy-dependencies");
        project = copy.home();
        database = directory.resolve("database");
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
        store.close();
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    void each_instance_loads_once_until_either_evicts(String library) throws IOException {
        start(library);
        assertBothRead("admin", 1);

        change(first, "guest");
        assertBothRead("guest", 2);

        change(second, "admin");
        assertBothRead("admin", 3);
        assertThat(first.execute("warnings")).doesNotContainPattern(ADVICE);
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    @ValueSource(strings = "gateway")
    void caffeine_loads_as_often_but_leaves_the_other_instance_stale(String library) throws IOException {
        start(library, "none", "javax.cache.spi.CachingProvider=" + CAFFEINE);
        assertBothRead("admin", 1);

        change(first, "guest");

        assertThat(List.of(first.execute("read"), second.execute("read"))).containsExactly("guest", "admin");
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    @ValueSource(strings = "gateway")
    void with_shared_values_one_instance_loads_for_both(String library) throws IOException {
        start(library, "preset-shared");
        assertThat(List.of(first.execute("read"), second.execute("read"))).containsOnly("admin");

        change(second, "guest");

        assertThat(List.of(first.execute("read"), second.execute("read"))).containsOnly("guest");
        assertThat(List.of(first.execute("loads"), second.execute("loads"))).containsExactly("2", "0");
    }

    @ParameterizedTest
    @CsvSource({
        "shiro, local",
        "shiro, shared",
        "camel, local",
        "camel, shared",
        "mybatis, local",
        "mybatis, shared",
        "cayenne, local",
        "cayenne, shared",
        "dubbo, shared",
        "users, shared"
    })
    void a_preset_that_leaves_a_stale_value_gets_a_warning_whose_advice_works(String library, String preset)
            throws IOException {
        start(library, "preset-" + preset);
        assertThat(readsAfterSlowLoad()).contains("admin");
        var advice = ADVICE.matcher(first.execute("warnings"));
        assertThat(advice.find()).as("has warned").isTrue();
        stop();

        start(library, "preset-" + preset, advice.group(1));

        assertThat(readsAfterSlowLoad()).containsOnly("guest");
        assertThat(first.execute("warnings")).doesNotContainPattern(ADVICE);
    }

    @ParameterizedTest
    @CsvSource({"resilience4j, local", "resilience4j, shared", "dubbo, local"})
    void a_preset_that_is_enough_gets_no_warning(String library, String preset) throws IOException {
        start(library, "preset-" + preset);

        assertThat(readsAfterSlowLoad()).containsOnly("guest");
        assertThat(first.execute("warnings")).doesNotContainPattern(ADVICE);
    }

    /** Each response has the time of its load, so two of them are never equal. */
    @Test
    void gateways_with_local_values_evict_each_other() throws IOException {
        start("gateway", "preset-local");

        for (int round = 0; round < 3; round++) {
            assertThat(List.of(first.execute("read"), second.execute("read"))).containsOnly("admin");
        }

        assertThat(first.execute("loads")).asInt().isGreaterThan(1);
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    void an_instance_that_has_never_read_evicts_in_the_other(String library) throws IOException {
        start(library);
        assertThat(first.execute("read")).isEqualTo("admin");

        change(second, "guest");

        assertThat(first.execute("read")).isEqualTo("guest");
    }

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    @ValueSource(strings = "shiro-shared")
    void a_slow_load_keeps_no_revoked_role(String library) throws IOException {
        start(library);

        assertThat(readsAfterSlowLoad()).containsOnly("guest");
    }

    /** Shiro reads the key again just before its put, and then finds the value of the other thread. */
    @ParameterizedTest
    @ValueSource(strings = {"shiro", "shiro-shared"})
    void a_slow_load_of_shiro_does_not_replace_a_newer_load(String settings) throws IOException {
        start(settings);
        assertThat(first.execute("begin-slow-read")).isEqualTo("admin");

        change(second, "guest");
        assertThat(first.execute("read")).isEqualTo("guest");
        first.execute("end-slow-read");

        assertThat(List.of(first.execute("read"), second.execute("read"))).containsOnly("guest");
    }

    @Test
    void both_instances_see_a_login_a_revoked_role_and_a_logout_of_shiro() throws IOException {
        start("shiro");

        var session = first.execute("login alice");
        assertThat(second.execute("user " + session)).isEqualTo("alice as admin");

        change(first, "guest");
        assertThat(second.execute("user " + session)).isEqualTo("alice");

        second.execute("logout " + session);
        assertThat(first.execute("user " + session)).isEqualTo("null");
    }

    /** The second instance changes the row while the first one loads it. */
    private List<String> readsAfterSlowLoad() throws IOException {
        assertThat(first.execute("begin-slow-read")).isEqualTo("admin");
        change(second, "guest");
        first.execute("end-slow-read");
        return List.of(first.execute("read"), second.execute("read"));
    }

    private void assertBothRead(String row, int loadsOfEach) throws IOException {
        for (var instance : List.of(first, second, first, second)) {
            assertThat(instance.execute("read")).isEqualTo(row);
            assertThat(instance.execute("loads")).as("loads").asInt().isEqualTo(loadsOfEach);
        }
    }

    private void change(OtherJvm instance, String row) throws IOException {
        Files.writeString(database, row);
        instance.execute("evict");
    }

    /** Takes the folder of the settings, whose name begins with the library. */
    private void start(String settings) throws IOException {
        start(settings.replaceFirst("-.*", ""), settings);
    }

    /** @param properties further system properties, as {@code name=value} */
    private void start(String library, String settings, String... properties) throws IOException {
        Files.writeString(database, "admin");
        store = EmbeddedConcord.start();
        var classPath = String.join(
                File.pathSeparator,
                System.getProperty("client.jar"),
                Clusters.projectHome() + "/concord-spring-adapter/target/classes",
                project + "/settings/" + settings,
                project + "/target/classes",
                project + "/target/dependency/*");
        var command = OtherJvm.command(classPath, "shop.Shop", library);
        // These options follow the next ones, and so override them.
        command.addAll(1, Stream.of(properties).map(property -> "-D" + property).toList());
        command.addAll(
                1,
                List.of(
                        "-Ddatabase=" + database,
                        "-Djavax.cache.spi.CachingProvider=" + CONCORD,
                        "-Dconcord.client.timeout-millis=" + Clusters.REQUEST_TIMEOUT_MILLIS));
        var environment = Map.of("CONCORD_ENDPOINTS", store.endpoint(), "CONCORD_TOKEN", store.token());
        first = OtherJvm.start(command, environment);
        second = OtherJvm.start(command, environment);
    }
}
