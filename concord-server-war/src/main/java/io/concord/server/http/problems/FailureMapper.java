package io.concord.server.http.problems;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.InvalidValueException;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;
import io.concord.server.http.requests.RequestContext;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.rate.RateLimitedException;
import io.concord.server.service.watch.CompactedException;
import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Turns every failure of a request into a problem document, including failures of the container, so that no class name and no
 * stack trace reaches a caller.
 */
@Provider
@Priority(1)
public class FailureMapper implements ExceptionMapper<Throwable> {
    private static final System.Logger LOG = System.getLogger(FailureMapper.class.getName());

    @Context
    HttpServletRequest request;

    @Override
    public Response toResponse(Throwable thrown) {
        var problem = problem(RequestFailure.causeOf(thrown));
        // A forbidden write has no outcome to look up, so its answer names no request id.
        var requestId = problem.code() == ErrorCode.FORBIDDEN ? null : RequestContext.requestId(request);
        var response = problem.toResponse(requestId);
        return allowed(thrown)
                .map(methods -> Response.fromResponse(response)
                        .header(HttpHeaders.ALLOW, methods)
                        .build())
                .orElse(response);
    }

    public static Problem problem(Throwable failure) {
        if (failure instanceof ProblemFailure described) {
            return described.problem();
        }
        if (failure instanceof RateLimitedException limited) {
            return new Problem(limited.code(), String.valueOf(limited.getMessage()))
                    .retryAfter(limited.retryAfterSeconds());
        }
        if (failure instanceof CompactedException compacted) {
            return new Problem(compacted.code(), String.valueOf(compacted.getMessage()))
                    .with("oldestRevision", JSON.createValue(compacted.oldestRevision()));
        }
        if (failure instanceof RequestFailure known) {
            var problem = new Problem(known.code(), String.valueOf(known.getMessage()));
            return known.problemReason()
                    .map(reason -> problem.with(ProblemReason.MEMBER, JSON.createValue(reason.text())))
                    .orElse(problem);
        }
        if (failure instanceof InvalidValueException invalid) {
            return new Problem(ErrorCode.INVALID_REQUEST, String.valueOf(invalid.getMessage()));
        }
        if (failure instanceof WebApplicationException web) {
            return ContainerProblems.ofStatus(web.getResponse().getStatus());
        }
        LOG.log(Level.ERROR, "a request failed because of a defect of the server", failure);
        return new Problem(ErrorCode.INTERNAL, "the node failed to answer; its log has the details");
    }

    /** Returns the allowed methods, which a 405 must name (RFC 9110 §15.5.6). The container knows them. */
    private static Optional<String> allowed(Throwable thrown) {
        return thrown instanceof NotAllowedException notAllowed
                ? Optional.ofNullable(notAllowed.getResponse().getHeaderString(HttpHeaders.ALLOW))
                : Optional.empty();
    }
}
