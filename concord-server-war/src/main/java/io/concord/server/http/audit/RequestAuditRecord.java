package io.concord.server.http.audit;

import io.concord.core.access.Verb;
import io.concord.core.model.Author;
import io.concord.core.model.RequestId;
import io.concord.core.model.Token;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Routes;
import io.concord.server.audit.AuditEvent;
import io.concord.server.audit.AuditKind;
import io.concord.server.audit.AuditLog;
import io.concord.server.audit.AuditUnavailableException;
import io.concord.server.service.AuditRecord;
import io.concord.server.service.Caller;
import io.concord.server.service.Refusals;
import io.concord.server.service.UnavailableException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one request does, for the audit log. Copies what it needs from the request at once, because the answer is made on
 * another thread. Records no headers and no body, and of the query only the parameters that name entries.
 */
public final class RequestAuditRecord implements AuditRecord {
    private static final int PATH_CHARACTERS_MAX = 4_096;
    private static final Refusals WORDS = new Refusals("");

    private final AuditLog audit;
    private final RequestLine line;

    // Guarded by this.
    private final Set<Verb> needed = EnumSet.noneOf(Verb.class);
    private final Set<Verb> denied = EnumSet.noneOf(Verb.class);
    private final List<Write> writes = new ArrayList<>();
    private @Nullable Caller caller;
    private @Nullable String call;
    private boolean keepsLoans;
    private boolean isAlwaysRecorded;
    private boolean namesVisibleKey;
    private @Nullable TakenLock takenLock;

    private record TakenLock(Author holder, long token) {}

    /** A write, and its outcome as soon as that is known. */
    private static final class Write {
        private final RequestId requestId;
        private final Operation operation;
        private @Nullable Outcome outcome;

        Write(RequestId requestId, Operation operation) {
            this.requestId = requestId;
            this.operation = operation;
        }
    }

    public RequestAuditRecord(AuditLog audit, RequestLine line) {
        this.audit = audit;
        this.line = line;
    }

    public synchronized void identified(Caller known) {
        caller = known;
    }

    @Override
    public void decided(Verb verb, boolean granted) {
        AuditEvent begun;
        synchronized (this) {
            boolean first = needed.add(verb);
            if (!granted) {
                denied.add(verb);
            }
            if (!granted || !first || verb != Verb.ADMIN) {
                return;
            }
            begun = event("begun");
        }
        begin(begun);
    }

    /** Records an admin request before it is carried out; with {@code failClosed}, waits until the event is on disk. */
    private void begin(AuditEvent begun) {
        if (!audit.settings().failClosed()) {
            audit.record(begun);
            return;
        }
        try {
            audit.recordDurably(begun);
        } catch (AuditUnavailableException e) {
            throw UnavailableException.notNow(
                    e.getMessage()
                            + ", and requests that need the permission admin are refused if they cannot be recorded (concord.audit.fail-closed)");
        }
    }

    @Override
    public synchronized void keepsLoans() {
        keepsLoans = true;
    }

    synchronized boolean isOfWarmUp() {
        return caller != null && caller.isWarmUp();
    }

    synchronized boolean isOnlyForLoans() {
        return keepsLoans;
    }

    @Override
    public synchronized void takesLock(Author holder, long token) {
        takenLock = new TakenLock(holder, token);
        isAlwaysRecorded = true;
    }

    @Override
    public synchronized void controlsCache() {
        isAlwaysRecorded = true;
    }

    @Override
    public synchronized void namesVisibleKey() {
        namesVisibleKey = true;
    }

    @Override
    public synchronized void submitted(RequestId requestId, Operation operation) {
        if (audit.records(AuditKind.WRITES) || needed.contains(Verb.ADMIN) || isAlwaysRecorded) {
            writes.add(new Write(requestId, operation));
        }
    }

    @Override
    public synchronized void settled(RequestId requestId, Outcome outcome) {
        writes.stream()
                .filter(write -> (write.outcome == null || write.outcome instanceof Refusal.Recalling)
                        && write.requestId.equals(requestId))
                .findFirst()
                .ifPresent(write -> write.outcome = outcome);
    }

    /**
     * Records the request when its answer is known.
     *
     * @param code code of the error; null if there is none
     * @param revision revision of the store in the answer, or else the one that this node knows
     */
    public synchronized void finished(int status, @Nullable String code, long revision) {
        var kind = kind();
        var recorded = isAlwaysRecorded || (!keepsLoans && kind != null && audit.records(kind));
        // A request that wrote something is not counted with the refusals, of which some are held back: a caller could
        // hide a write by adding a refused operation.
        var carriedOut = !writes.isEmpty() && status != ErrorCode.TOO_MANY_REQUESTS.status();
        if (isRefusal(status) && !(recorded && carriedOut)) {
            audit.recordRefusal(who(), String.valueOf(code), () -> finishedEvent(status, code, revision));
        } else if (recorded) {
            audit.record(finishedEvent(status, code, revision));
        }
    }

    /** Returns whether the request or a part of a batch was refused. */
    private boolean isRefusal(int status) {
        return status == ErrorCode.UNAUTHORIZED.status()
                || status == ErrorCode.FORBIDDEN.status()
                || status == ErrorCode.TOO_MANY_REQUESTS.status()
                || !denied.isEmpty();
    }

    private String who() {
        return caller == null ? line.address() : caller.author().toString();
    }

    private @Nullable AuditKind kind() {
        if (needed.contains(Verb.ADMIN)) {
            return AuditKind.ADMIN;
        }
        if (needed.contains(Verb.WRITE) || needed.contains(Verb.DELETE)) {
            return AuditKind.WRITES;
        }
        return needed.isEmpty() ? null : AuditKind.READS;
    }

    private AuditEvent finishedEvent(int status, @Nullable String code, long revision) {
        var event = event(outcome(status)).with("status", status);
        if (code != null) {
            event.with("code", code);
        }
        event.with("revision", revision);
        if (!denied.isEmpty()) {
            event.with("denied", denied.toString().toLowerCase(Locale.ROOT));
        }
        if (takenLock != null) {
            event.with("lock.token", takenLock.token())
                    .with("lock.issuer", takenLock.holder().issuer())
                    .with("lock.subject", takenLock.holder().subject());
        }
        return writes.isEmpty()
                ? event
                : event.with(
                        "writes",
                        writes.stream().map(RequestAuditRecord::described).toList());
    }

    private String outcome(int status) {
        if (!denied.isEmpty()) {
            return "refused";
        }
        if (status < ErrorCode.INVALID_REQUEST.status()) {
            return "allowed";
        }
        return status < ErrorCode.INTERNAL.status() ? "refused" : "failed";
    }

    private AuditEvent event(String outcome) {
        var kind = kind();
        var event = audit.event("request")
                .with("kind", kind == null ? "none" : kind.text())
                .with("outcome", outcome)
                .with("call", call());
        if (caller != null) {
            event.with("issuer", caller.author().issuer())
                    .with("subject", caller.author().subject())
                    .with("tokenId", caller.token().map(Token::id).filter(id -> !id.isEmpty()));
            if (!caller.name().isEmpty()) {
                event.with("subjectName", caller.name());
            }
        }
        var path = line.path();
        event.with("address", line.address())
                .with("port", line.port())
                .with("method", line.method())
                .with("path", path.substring(0, Math.min(path.length(), PATH_CHARACTERS_MAX)));
        var query = AuditedQuery.of(line.query());
        return (path.contains(Routes.CACHES + "/") && !namesVisibleKey ? query.withoutKey() : query).addTo(event);
    }

    /** Returns the random id that all lines of this request share. */
    private String call() {
        if (call == null) {
            call = String.format(
                    Locale.ROOT, "%016x", ThreadLocalRandom.current().nextLong());
        }
        return call;
    }

    private static AuditEvent described(Write write) {
        var event = AuditedOperation.of(write.operation).with("requestId", write.requestId.text());
        var outcome = write.outcome;
        if (outcome == null) {
            return event.with("result", "unknown");
        }
        var result = outcome instanceof Refusal refused
                ? refused.accept(WORDS).code().code()
                : "ok";
        return event.with("result", result).with("revision", outcome.revision());
    }
}
