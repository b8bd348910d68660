package io.concord.server.http.entries;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.state.Keyspace;
import io.concord.server.TestWrites;
import io.concord.server.service.MemoryGuard;
import io.concord.server.service.MemoryLog;
import io.concord.server.service.OpenViews;
import io.concord.server.service.StoreLimits;
import io.concord.server.service.StoreService;
import jakarta.json.JsonValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class EntryStreamTest {
    @Test
    void a_list_that_the_node_ends_has_the_reason_as_its_last_line() throws IOException {
        var keyspace = new Keyspace();
        keyspace.apply(1, TestWrites.put("alice", "1", "r-1"));
        keyspace.apply(1, TestWrites.put("bob", "2", "r-2"));
        var views = new OpenViews(0, 0);
        var store = new StoreService(
                new MemoryLog(),
                Clock.systemUTC(),
                new StoreLimits(1_000, 10, 10_000),
                new MemoryGuard(() -> 0, () -> 1, () -> false, views, () -> true));
        var out = new ByteArrayOutputStream();

        new EntryStream(store.stream(keyspace.view(), Namespace.DEFAULT, KeyRange.ALL), entry -> {
                    views.clear();
                    return JsonValue.EMPTY_JSON_OBJECT;
                })
                .write(out);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("{}\na list of the namespace 'default' was ended")
                .hasLineCount(2);
    }
}
