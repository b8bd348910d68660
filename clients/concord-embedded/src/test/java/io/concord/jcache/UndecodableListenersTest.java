package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.foreign.EhcacheFile;
import io.concord.settings.CacheOptions;
import java.util.List;
import javax.cache.Cache;
import javax.cache.configuration.FactoryBuilder;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Events for values that this version of the application cannot decode. They do not depend on whether such values are errors or
 * misses.
 */
@ConcordTest
class UndecodableListenersTest {
    private final SharedStore shared;
    private final Cache<String, Integer> theirs;
    private final EventRecorder heard = new EventRecorder();

    UndecodableListenersTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
        theirs = shared.manager()
                .createCache(
                        "users", new MutableConfiguration<String, Integer>().setTypes(String.class, Integer.class));
    }

    @AfterEach
    void close() {
        shared.close();
    }

    @ParameterizedTest(name = "miss: {0}")
    @ValueSource(booleans = {false, true})
    void changes_to_undecodable_values_are_skipped_and_later_changes_are_reported(boolean unreadableIsMiss) {
        var ours = listeningCache(unreadableIsMiss);

        theirs.put("alice", 1);
        theirs.put("alice", 2);
        ours.put("bob", "readable");

        assertThat(heard.events()).containsExactly("CREATED bob=readable");
    }

    @ParameterizedTest(name = "miss: {0}")
    @ValueSource(booleans = {false, true})
    void replacing_an_undecodable_value_is_an_update_without_the_old_value(boolean unreadableIsMiss) {
        theirs.put("alice", 1);
        var ours = listeningCache(unreadableIsMiss);

        ours.put("alice", "readable");

        assertThat(heard.events()).containsExactly("UPDATED alice=readable");
    }

    @ParameterizedTest(name = "miss: {0}")
    @ValueSource(booleans = {false, true})
    void removing_an_undecodable_value_is_reported_without_the_value(boolean unreadableIsMiss) {
        theirs.put("alice", 1);
        theirs.put("carol", 1);
        var ours = listeningCache(unreadableIsMiss);

        theirs.remove("alice");
        ours.remove("carol");

        assertThat(heard.events()).containsExactly("REMOVED alice=null", "REMOVED carol=null");
    }

    private Cache<String, String> listeningCache(boolean unreadableIsMiss) {
        var sound = SharedStore.environment(shared.connect());
        var environment = new ManagerEnvironment(
                sound.connection(),
                sound.timeout(),
                unreadableIsMiss,
                sound.codecs(),
                sound.near(),
                CacheOptions.STANDARD,
                EhcacheFile.NONE,
                List.of());
        return shared.manager(environment)
                .createCache(
                        "users",
                        new MutableConfiguration<String, String>()
                                .setTypes(String.class, String.class)
                                .addCacheEntryListenerConfiguration(new MutableCacheEntryListenerConfiguration<>(
                                        new FactoryBuilder.SingletonFactory<>(heard), null, true, true)));
    }
}
