package io.concord.embedded;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The faults of a store that have not been closed. They can overlap: a state lasts until its last fault is closed. */
final class Faults {
    private final Store store;

    // Guarded by this.
    private final List<Open> open = new ArrayList<>();
    private boolean available = true;

    private final class Open implements Fault {
        /** Null if the whole store is unavailable. */
        private final @Nullable TcpProxy proxy;

        private final TcpProxy.State state;

        Open(@Nullable TcpProxy proxy, TcpProxy.State state) {
            this.proxy = proxy;
            this.state = state;
        }

        @Override
        public void close() {
            end(List.of(this));
        }
    }

    Faults(Store store) {
        this.store = store;
    }

    Fault makeUnavailable() {
        store.requireRunning();
        return begin(new Open(null, TcpProxy.State.OPEN));
    }

    Fault disturb(TcpProxy proxy, TcpProxy.State state) {
        return begin(new Open(proxy, state));
    }

    synchronized boolean isAvailable() {
        return available;
    }

    synchronized void endAll() {
        end(List.copyOf(open));
    }

    private synchronized Fault begin(Open fault) {
        open.add(fault);
        apply();
        return fault;
    }

    private synchronized void end(List<Open> faults) {
        // A fault may be closed after the store.
        if (open.removeAll(faults) && !store.links().isEmpty()) {
            apply();
        }
    }

    private void apply() {
        store.links().forEach(link -> link.proxy().setState(stateOf(link.proxy())));
        boolean now = open.stream().allMatch(fault -> fault.proxy != null);
        if (now != available) {
            store.setAvailable(now);
            available = now;
        }
    }

    private TcpProxy.State stateOf(TcpProxy proxy) {
        var states = open.stream()
                .filter(fault -> fault.proxy == proxy)
                .map(fault -> fault.state)
                .toList();
        return states.contains(TcpProxy.State.CUT)
                ? TcpProxy.State.CUT
                : states.isEmpty() ? TcpProxy.State.OPEN : TcpProxy.State.SILENT;
    }
}
