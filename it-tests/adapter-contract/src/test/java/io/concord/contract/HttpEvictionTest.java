package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's eviction over HTTP reaches the values of each adapter. */
@ParameterizedClass
@MethodSource("io.concord.contract.Pair#all")
class HttpEvictionTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Pair pair;

    HttpEvictionTest(Pair pair) {
        this.pair = pair;
    }

    private void evict(String selection) {
        var uri = URI.create(pair.store.endpoint() + "/v1/caches/evict?namespace=" + Binding.CACHE + "&" + selection);
        var request = HttpRequest.newBuilder(uri)
                .header("Authorization", "Bearer " + pair.store.token())
                .POST(HttpRequest.BodyPublishers.noBody());
        var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Test
    void the_eviction_of_a_key_reaches_both_instances_and_spares_the_other_keys() {
        long id = pair.newKey();
        long spared = pair.newKey();

        for (var key : List.of(id, (int) pair.newKey(), "tea-" + id, new UUID(id, id))) {
            pair.cacheOldRow(key, spared);

            evict("key=" + key);

            assertThat(pair.readBoth(key)).as("the key %s", key.getClass()).containsOnly("new");
            assertThat(pair.readBoth(spared)).containsOnly("old");
        }
    }

    @Test
    void the_eviction_of_all_keys_removes_loads_and_puts() {
        long loaded = pair.newKey();
        long put = pair.newKey();
        pair.cacheOldRow(loaded);
        pair.here.put(put, "old");

        evict("all=true");

        assertThat(pair.readBoth(loaded)).containsOnly("new");
        assertThat(pair.readBoth(put)).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key=%d", "stored-key=l:%d", "all=true"})
    void a_slow_load_never_undoes_an_eviction(String selection) {
        long key = pair.newKey();
        pair.changeDuringNextLoad(() -> evict(selection.formatted(key)));

        pair.here.read(key);

        assertThat(pair.readBoth(key)).containsOnly("new");
    }
}
