package io.concord.server.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Seeds;
import io.concord.core.model.Author;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.Value;
import io.concord.server.service.Caller;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("random")
class WatchIndexTest {
    private static final Namespace OTHER = new Namespace("other");

    private final WatchIndex index = new WatchIndex();

    @Test
    void a_watcher_is_found_by_its_key_or_prefix_and_only_in_its_namespace() {
        var key = added(Filters.key("users/alice"));
        var prefix = added(Filters.prefix("users/"));
        var all = added(Filters.EVERYTHING);
        var longer = added(Filters.prefix("users/alice/"));
        var elsewhere = added(new WatchFilter(OTHER, new Selection.WithPrefix(""), EnumSet.allOf(EventType.class)));

        assertThat(found(Namespace.DEFAULT, "users/alice")).containsExactlyInAnyOrder(key, prefix, all);
        assertThat(found(Namespace.DEFAULT, "users/alice/phone")).containsExactlyInAnyOrder(prefix, all, longer);
        assertThat(found(Namespace.DEFAULT, "u")).containsExactly(all);
        assertThat(found(OTHER, "users/alice")).containsExactly(elsewhere);
    }

    @Test
    void a_removed_watcher_is_not_found_and_leaves_nothing_in_the_index() {
        var first = added(Filters.prefix("a"));
        var second = added(Filters.prefix("a"));
        var third = added(Filters.key("a"));

        index.remove(first);
        assertThat(found(Namespace.DEFAULT, "a")).containsExactlyInAnyOrder(second, third);

        index.remove(first);
        index.remove(second);
        index.remove(third);
        assertThat(found(Namespace.DEFAULT, "a")).isEmpty();
        assertThat(index.isEmpty()).isTrue();
    }

    @Test
    void the_index_finds_the_same_watchers_as_a_check_of_every_filter() {
        var random = new Random(Seeds.FIRST);
        var watchers = new HashSet<Watcher>();
        for (var step = 0; step < 2_000; step++) {
            if (random.nextInt(3) > 0 || watchers.isEmpty()) {
                var text = text(random, 0);
                watchers.add(added(random.nextBoolean() && !text.isEmpty() ? Filters.key(text) : Filters.prefix(text)));
            } else {
                var leaving = watchers.iterator().next();
                watchers.remove(leaving);
                index.remove(leaving);
            }
            var event = event(Namespace.DEFAULT, text(random, 1));

            var expected = watchers.stream()
                    .filter(watcher -> watcher.filter().matches(event))
                    .collect(Collectors.toSet());
            var found = found(event);
            assertThat(found).as("each once").hasSameSizeAs(expected);
            assertThat(Set.copyOf(found)).isEqualTo(expected);
        }
    }

    private static String text(Random random, int min) {
        return Stream.generate(() -> random.nextBoolean() ? "a" : "é")
                .limit(min + random.nextInt(4))
                .collect(Collectors.joining());
    }

    private Watcher added(WatchFilter filter) {
        var watcher = new Watcher(filter, Filters.permit(Caller.ANONYMOUS), new RecordingSink(), 1);
        index.add(watcher);
        return watcher;
    }

    private List<Watcher> found(Namespace namespace, String key) {
        return found(event(namespace, key));
    }

    private List<Watcher> found(ChangeEvent event) {
        var found = new ArrayList<Watcher>();
        index.find(event, group -> group.forEach(found::add));
        return found;
    }

    private static ChangeEvent event(Namespace namespace, String key) {
        var value = Value.of(new byte[0], "text/plain");
        var entry = new Entry(new Key(key), value, 1, 1, 1, Author.CONCORD, 0, Lifetime.FOREVER);
        return new ChangeEvent.EntryWritten(namespace, entry, Optional.empty());
    }
}
