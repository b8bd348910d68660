package io.concord.server.audit;

/** Counts the events of the audit log. */
public interface AuditMeter {
    /** Counts nothing. */
    AuditMeter NONE = new AuditMeter() {
        @Override
        public void written(long events) {}

        @Override
        public void lost(long events) {}

        @Override
        public void heldBack(long events) {}
    };

    /** Adds events that were written. */
    void written(long events);

    /** Adds events that were lost because the queue was full; the log records their number once it can be written. */
    void lost(long events);

    /** Adds refusals that were counted together instead of being written one by one. */
    void heldBack(long events);
}
