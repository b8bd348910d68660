package io.concord.cache.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An operation for more elements than may run at once. */
class PipelineTest {
    private static final int WINDOW = 256;

    @Test
    void an_error_for_a_waiting_element_fails_the_whole() {
        var underWay = new ArrayList<CompletableFuture<String>>();
        var error = new NoClassDefFoundError("com/acme/User");
        List<Integer> elements = IntStream.range(0, WINDOW + 1).boxed().toList();

        var all = Pipeline.each(elements, element -> {
                    if (element == WINDOW) {
                        throw error;
                    }
                    var operation = new CompletableFuture<String>();
                    underWay.add(operation);
                    return operation;
                })
                .toCompletableFuture();
        underWay.forEach(operation -> operation.complete("done"));

        assertThat(all).isCompletedExceptionally();
        assertThatThrownBy(all::join).hasCause(error);
    }
}
