package io.concord.it;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the hits a second of one cached method, in a build with Concord and in one with Quarkus's own Caffeine. They take turns. */
class QuarkusHitBenchmark {
    private static final int WARM_UP_TURNS = 6;
    private static final int TURNS = 9;

    @Test
    void hits(@TempDir Path directory) throws Exception {
        try (var shops = new QuarkusShops("quarkus-hits")) {
            for (int number = 0; number < 1_000; number++) {
                shops.insert("item-" + number);
            }
            var instances = new TreeMap<String, WebProcess>();
            for (var type : List.of("concord", "caffeine")) {
                var project = QuarkusShops.project("quarkus-cache", directory.resolve(type));
                project.build("package", "-Dquarkus.cache.type=" + type);
                var instance = shops.start(project, "-XX:TieredStopAtLevel=4");
                instance.awaitAnswer("read/loads");
                instances.put(type, instance);
            }
            var rates = new TreeMap<String, List<Long>>();
            for (int turn = 0; turn < WARM_UP_TURNS + TURNS; turn++) {
                instances.forEach((type, instance) -> rates.computeIfAbsent(type, first -> new ArrayList<>())
                        .add(Long.valueOf(instance.get("read/rate"))));
            }
            rates.forEach((type, all) -> System.out.println("Hits a second with " + type + ": "
                    + all.stream().skip(WARM_UP_TURNS).sorted().toList()));
        }
    }
}
