package io.concord.server.http.batch;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.server.http.requests.Query;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.BatchService;
import io.concord.server.service.RequestFailure;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Set;

/**
 * Executes many independent operations in one request, in the binary format of the client library. Answers 200 whatever the
 * operations result in. Not a JAX-RS resource, because the client sends almost everything here, and JAX-RS with CDI was a quarter
 * of the cost of a small batch. Otherwise requests are served as by a JAX-RS resource.
 *
 * <p>The container's thread reads the body and blocks. The body mostly arrives with the head, and a {@code ReadListener} would
 * cost a change of threads.
 */
@WebServlet(
        urlPatterns = {Routes.BATCH, BatchEndpoint.WITH_SLASH},
        asyncSupported = true)
public class BatchEndpoint extends CallServlet {
    static final String WITH_SLASH = Routes.BATCH + "/";

    private static final long serialVersionUID = 1L;

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    BatchService batches;

    @Override
    void serve(ServletCalls.Call call, HttpServletRequest request, HttpServletResponse response) {
        var batch = new BatchBody(batches);
        var caller = call.admitted(batch).caller();
        if (!call.has("POST", Routes.BATCH, WITH_SLASH)) {
            return;
        }
        call.setOperation(BatchBody.OPERATION);
        var requests = new Requests(store, config);
        // Before the body is read, so that clients do not upload a batch that is refused anyway.
        var query = Query.of(request, Set.of(QueryParameters.TIMEOUT));
        var fence = Requests.fence(request);
        var deadline = requests.writeDeadline(request, query);
        store.requireAnything(caller, deadline);
        requireType(request);
        var bytes = batch.limit().read(request, call.body());
        call.answerLater(batch.answer(caller, call.account(), bytes, deadline, fence), BatchCodec.MEDIA_TYPE);
    }

    private static void requireType(HttpServletRequest request) {
        if (!BatchCodec.MEDIA_TYPE.equals(request.getContentType()) || request.getHeader("Content-Encoding") != null) {
            throw new RequestFailure(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE,
                    "a batch needs the header Content-Type: " + BatchCodec.MEDIA_TYPE + " and no Content-Encoding");
        }
    }
}
