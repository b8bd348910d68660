package io.concord.server.http.batch;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.audit.RequestAuditRecord;
import io.concord.server.http.audit.RequestLine;
import io.concord.server.http.requests.RequestMeter;
import io.concord.server.service.StoreService;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reports one request to the audit log and to the metrics. Several threads use it, but only one at a time. */
final class CallReport {
    private final RequestLine line;
    private final RequestAuditRecord auditRecord;
    private final RequestMeter meter;
    private final StoreService store;
    private final long startNanos = System.nanoTime();
    private String operation = RequestMeter.NO_OPERATION;

    CallReport(RequestLine line, RequestAuditRecord auditRecord, RequestMeter meter, StoreService store) {
        this.line = line;
        this.auditRecord = auditRecord;
        this.meter = meter;
        this.store = store;
    }

    /** Returns the audit record, which receives the caller and its request. */
    RequestAuditRecord auditRecord() {
        return auditRecord;
    }

    /** Sets the operation of the request once it is known. */
    void setOperation(String named) {
        operation = named;
    }

    /** Reports the request when its answer is known. */
    void finished(int status, @Nullable ErrorCode error) {
        var code = error == null ? null : error.code();
        auditRecord.finished(status, code, store.localRevision());
        meter.finished(
                line.method(),
                line.path(),
                operation,
                code == null ? RequestMeter.OK : code,
                Duration.ofNanos(System.nanoTime() - startNanos));
    }
}
