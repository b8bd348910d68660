package io.concord.transport;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records all calls. */
final class RecordedObserver implements WatchObserver {
    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile boolean wantsPrevious = true;

    List<String> received() {
        return received;
    }

    void wantsPrevious(boolean wanted) {
        wantsPrevious = wanted;
    }

    @Override
    public boolean wantsPrevious() {
        return wantsPrevious;
    }

    @Override
    public void begun(long revision) {
        received.add("begun " + revision);
    }

    @Override
    public void commitBegins(long revision) {
        received.add("commit " + revision);
    }

    @Override
    public void event(WatchedEvent event) {
        received.add(event.type() + " " + event.key());
    }

    @Override
    public void commitEnds(long revision) {
        received.add("end " + revision);
    }

    @Override
    public void progress(long revision) {
        received.add("progress " + revision);
    }

    @Override
    public void gap(long resumeRevision) {
        received.add("gap " + resumeRevision);
    }

    @Override
    public void failed(RuntimeException failure) {
        received.add("failed " + failure.getMessage());
    }
}
