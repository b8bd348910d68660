package io.concord.server.http.watches;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.admission.Wire;
import io.concord.server.http.batch.ServletCalls;
import io.concord.server.http.paths.RequestPath;
import io.concord.server.http.requests.Accept;
import io.concord.server.http.requests.Query;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.watch.WatchService;
import io.concord.server.service.watch.WatchSink;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.util.Optional;

/**
 * Watches over HTTP: {@code GET /v1/watch} and {@code GET /v1/namespaces/{namespace}/watch}. Not a JAX-RS resource, because
 * JAX-RS sends status 200 for an event stream before it is known whether the watch can begin. A filter, because the second path
 * lies among those of JAX-RS. Only parses requests; {@link WatchService} decides.
 */
@WebFilter(
        urlPatterns = {"/v1/watch", "/v1/namespaces/*"},
        asyncSupported = true)
public class WatchEndpoint extends HttpFilter {
    private static final long serialVersionUID = 1L;

    // Justification: field injection, because the container requires a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    WatchService watches;

    @Inject
    @SuppressWarnings("serial")
    NodeConfig config;

    @Inject
    @SuppressWarnings("serial")
    ServletCalls calls;

    @Inject
    @SuppressWarnings("serial")
    StoreService store;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Optional<WatchPath> path;
        var call = calls.begin(request, response);
        call.setOperation("watch");
        try {
            path = WatchPath.of(RequestPath.of(request));
            if (path.isPresent()) {
                Wire.check(request, response);
                begin(call, request, response, path.get());
            }
        } catch (RuntimeException e) {
            call.refuse(e);
            return;
        }
        if (path.isEmpty()) {
            chain.doFilter(request, response);
        }
    }

    private void begin(
            ServletCalls.Call call, HttpServletRequest request, HttpServletResponse response, WatchPath path) {
        var admitted = call.admitted();
        if (!request.getMethod().equals("GET")) {
            response.setHeader(HttpHeaders.ALLOW, "GET");
            throw new RequestFailure(ErrorCode.METHOD_NOT_ALLOWED, "a watch must be a GET request");
        }
        var query = Query.of(request, WatchParameters.KNOWN);
        var lastEventId = Requests.first(request, Headers.LAST_EVENT_ID)
                .filter(id -> !id.isBlank())
                .orElse(null);
        var wanted = new WatchParameters(path, query, lastEventId).request();
        var form = WatchForm.of(Accept.of(request));
        var deadline = new Requests(store, config).deadline(query);
        var async = request.startAsync();
        async.setTimeout(0);
        watches.watch(
                        admitted.caller(),
                        admitted.identity(),
                        wanted,
                        deadline,
                        () -> open(async, form, wanted.previous()))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        call.succeeded(HttpServletResponse.SC_OK);
                    } else if (RequestFailure.causeOf(failure) instanceof CallerLeft) {
                        call.succeeded(HttpServletResponse.SC_OK);
                        ServletCalls.complete(async);
                    } else {
                        call.refuse(failure);
                        ServletCalls.complete(async);
                    }
                });
    }

    private static WatchSink open(AsyncContext async, WatchForm form, boolean withPrevious) {
        try {
            var response = (HttpServletResponse) async.getResponse();
            response.setStatus(HttpServletResponse.SC_OK);
            response.setContentType(form.contentType());
            response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            // Tells proxies that buffer responses (nginx) not to hold events back.
            response.setHeader("X-Accel-Buffering", "no");
            // The container holds back the first flush, perhaps until more data follows. So the first flush sends only
            // the head.
            response.flushBuffer();
            return form.sink(response.getOutputStream(), withPrevious, () -> ServletCalls.complete(async));
        } catch (IOException | IllegalStateException e) {
            throw new CallerLeft(e);
        }
    }

    /** The caller has closed its watch before the stream began. That is no defect, and needs no answer. */
    private static final class CallerLeft extends RuntimeException {
        private static final long serialVersionUID = 1;

        CallerLeft(Exception cause) {
            super(cause);
        }
    }
}
