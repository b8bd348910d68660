package io.concord.config;

import static io.concord.config.Application.PREFIX;
import static io.concord.config.Application.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After any change or deletion, a running application reads what an application reads that is started anew. */
@ConcordTest
@Tag("random")
class StartedAnewTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int COMMITS = Integer.getInteger("property.tries", 200) / 2;
    private static final String[] LOCAL = {"mp.config.profile=eu,dev", "greeting=local", "hosts[1]=local"};
    private static final List<String> PROFILES = List.of("", "", "", "%dev.", "%eu.", "%prod.", "%dev,test.");
    private static final List<String> NAMES = List.of(
            "greeting", "hosts", "hosts[0]", "hosts[1]", "hosts[2]", "limits.alice", "limits.bob", "limits/bob");
    private static final List<String> FILES =
            List.of("application.properties", "application-dev.properties", "application.yaml", "%eu.application.yml");

    private final Random random = new Random(SEED);
    private final List<String> present = new ArrayList<>();
    private final Logger warnings = Logger.getLogger(Warnings.class.getName());

    @AfterEach
    void showWarnings() {
        warnings.setFilter(null);
    }

    @Test
    void a_running_application_equals_a_new_one(EmbeddedConcord store, @TempDir Path directory) throws IOException {
        warnings.setFilter(line -> false);
        var concord = store.connect();
        var running = Application.start(store, directory, LOCAL);
        try {
            for (int commit = 0; commit < COMMITS; commit++) {
                commit(concord, "" + commit);
                awaitCommit(running, "" + commit);

                var anew = Application.start(store, directory, LOCAL);
                var seen = readAll(running);
                var expected = readAll(anew);
                // Now and then the new one goes on, because SmallRye Config remembers some entries of the start.
                boolean isReplaced = random.nextInt(10) == 0;
                (isReplaced ? running : anew).close();
                running = isReplaced ? anew : running;
                assertThat(seen).as("-Drandom.seed=%d, commit %d", SEED, commit).isEqualTo(expected);
            }
        } finally {
            running.close();
        }
    }

    private static void awaitCommit(Application application, String number) {
        eventually(() -> assertThat(application.value("commit")).isEqualTo(number));
    }

    private void commit(Concord concord, String number) {
        var transaction = concord.transaction().put(PREFIX + "commit", number);
        var names = IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> name())
                .distinct()
                .toList();
        for (var name : names) {
            if (present.remove(name) && random.nextInt(4) > 0) {
                transaction = transaction.delete(PREFIX + name);
            } else {
                present.add(name);
                transaction = transaction.put(PREFIX + name, text(name));
            }
        }
        transaction.commit();
    }

    /** A present name is the more probable the more there are, so that about eight entries exist. */
    private String name() {
        if (random.nextInt(12) < present.size()) {
            return pick(present);
        }
        return random.nextInt(4) == 0 ? pick(FILES) : pick(PROFILES) + pick(NAMES);
    }

    private String text(String name) {
        if (name.endsWith(".properties")) {
            return IntStream.range(0, random.nextInt(5))
                    .mapToObj(i -> (name.contains("-dev") ? "" : pick(PROFILES)) + pick(NAMES) + "=" + value())
                    .collect(Collectors.joining("\n"));
        }
        if (FILES.contains(name)) {
            return "hosts: " + Collections.nCopies(random.nextInt(4), random.nextInt(100)) + "\nlimits:\n  "
                    + pick(List.of("alice", "bob", "carol")) + ": '" + value() + "'\n";
        }
        return value() + pick(List.of("", "\n", "\r\n"));
    }

    private String value() {
        return pick(List.of("", "a,b", "${commit}", "v" + random.nextInt(100), "w" + random.nextInt(100)));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Map<String, String> readAll(Application application) {
        var config = application.config();
        var seen = new TreeMap<String, String>();
        config.getPropertyNames().forEach(name -> seen.put("listed " + name, ""));
        NAMES.forEach(name -> seen.put(name, String.valueOf(application.value(name))));
        seen.put("list", config.getOptionalValues("hosts", String.class).toString());
        config.getMapKeys("limits").forEach((key, name) -> seen.put("map " + key, "" + application.value(name)));
        return seen;
    }
}
