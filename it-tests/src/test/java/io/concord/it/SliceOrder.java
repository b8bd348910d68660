package io.concord.it;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;

/** The order in which test classes start: recently changed ones first, then the others, shuffled by the seed. */
final class SliceOrder {
    private SliceOrder() {}

    /**
     * @param classes the simple names of all test classes
     * @param changedFiles the files that the newest commits changed, newest first
     * @param seed the seed of the random tests
     */
    static List<String> of(List<String> classes, List<String> changedFiles, String seed) {
        var order = new LinkedHashSet<String>();
        for (var file : changedFiles) {
            var name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.java$", "");
            if (classes.contains(name)) {
                order.add(name);
            }
        }
        var others = new ArrayList<>(classes);
        Collections.sort(others);
        Collections.shuffle(others, new Random(seed.hashCode()));
        order.addAll(others);
        return List.copyOf(order);
    }
}
