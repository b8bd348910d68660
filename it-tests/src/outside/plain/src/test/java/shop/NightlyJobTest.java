package shop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

@ConcordTest
class NightlyJobTest {
    @Test
    void a_holder_that_is_cut_off_loses_its_lock(EmbeddedConcord store, Concord holder, Concord rival) {
        var lock = holder.locks().acquire("nightly", Duration.ZERO);

        store.cutOff(holder);
        store.advance(Duration.ofMinutes(1));

        assertFalse(lock.isHeld());
        assertTrue(rival.locks().tryAcquire("nightly").isPresent());
    }

    @RepeatedTest(2)
    void each_test_has_an_empty_store() {
        assertTrue(Concord.connect().entries().putIfAbsent("report", "finished"));
    }
}
