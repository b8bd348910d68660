package io.concord.server.http.audit;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.server.audit.AuditLog;
import io.concord.server.http.problems.Problem;
import io.concord.server.http.requests.RequestMeter;
import io.concord.server.service.StoreService;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reports one request to the audit log and to the metrics, however it arrived. Several threads use it, but only one at a time. */
public final class CallReport {
    private final RequestLine line;
    private final RequestAuditRecord auditRecord;
    private final RequestMeter meter;
    private final StoreService store;
    private final long startNanos = System.nanoTime();
    private String operation = RequestMeter.NO_OPERATION;

    public CallReport(RequestLine line, AuditLog audit, RequestMeter meter, StoreService store) {
        this.line = line;
        this.auditRecord = new RequestAuditRecord(audit, line);
        this.meter = meter;
        this.store = store;
    }

    /** Returns the audit record, which receives the caller and its request. */
    public RequestAuditRecord auditRecord() {
        return auditRecord;
    }

    /** Sets the operation of the request once it is known. */
    public void setOperation(String named) {
        operation = named;
    }

    /** Reports the request when its answer is known. */
    public void finished(int status, @Nullable ErrorCode error) {
        finished(status, error, store.localRevision());
    }

    /** Like {@link #finished(int, ErrorCode)}, for the response of a resource. */
    public void finished(int status, @Nullable Object entity, MultivaluedMap<String, Object> headers) {
        finished(
                status,
                entity instanceof Problem problem ? problem.code() : null,
                headers.getFirst(Headers.REVISION) instanceof Long revision ? revision : store.localRevision());
    }

    private void finished(int status, @Nullable ErrorCode error, long revision) {
        if (auditRecord.isOfWarmUp()) {
            return;
        }
        var code = error == null ? null : error.code();
        auditRecord.finished(status, code, revision);
        if (error == null && auditRecord.isOnlyForLoans()) {
            // The wait for a recall would count as a slow request.
            return;
        }
        meter.finished(
                line.method(),
                line.path(),
                operation,
                code == null ? RequestMeter.OK : code,
                Duration.ofNanos(System.nanoTime() - startNanos));
    }
}
