package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Author;
import io.concord.core.model.Key;
import io.concord.core.protocol.watch.WatchFrame;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which events an observer receives when streams break and resume. */
class WatchPositionTest {
    private final RecordedObserver observer = new RecordedObserver();
    private final WatchPosition position = new WatchPosition(observer);

    @Test
    void a_commit_whose_stream_breaks_continues_where_it_broke() {
        receive(new WatchFrame.Progress(7), begun(9), deleted("a"), deleted("b"));
        assertThat(position.next()).isEqualTo(8);

        receive(new WatchFrame.Progress(7), begun(9), deleted("a"), deleted("b"), deleted("c"), ended(9));

        assertThat(observer.received())
                .containsExactly("begun 7", "commit 9", "DELETED a", "DELETED b", "DELETED c", "end 9");
        assertThat(position.next()).isEqualTo(10);
    }

    @Test
    void progress_advances_the_start_of_the_next_stream() {
        receive(new WatchFrame.Progress(7), new WatchFrame.Progress(12));

        assertThat(observer.received()).containsExactly("begun 7", "progress 12");
        assertThat(position.next()).isEqualTo(13);
    }

    @Test
    void discarded_changes_are_reported_as_a_gap_and_an_open_commit_does_not_end() {
        receive(new WatchFrame.Progress(7), begun(9), deleted("a"));

        position.lose();
        assertThat(position.next()).isEqualTo(WatchPosition.NEWEST);
        receive(new WatchFrame.Progress(50_000), begun(50_001), deleted("b"), ended(50_001));

        assertThat(observer.received())
                .containsExactly(
                        "begun 7", "commit 9", "DELETED a", "gap 50000", "commit 50001", "DELETED b", "end 50001");
    }

    private void receive(WatchFrame... frames) {
        List.of(frames).forEach(frame -> frame.accept(position));
    }

    private static WatchFrame begun(long revision) {
        return new WatchFrame.CommitBegun(
                revision, FakeStore.TIME_MILLIS, new Author("https://issuer.example", "alice"));
    }

    private static WatchFrame deleted(String key) {
        return new WatchFrame.Deleted(new Key(key), Optional.empty(), false);
    }

    private static WatchFrame ended(long revision) {
        return new WatchFrame.CommitEnded(revision);
    }
}
