package io.concord.server.http.problems;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.service.RequestFailure;

/** Problem documents for requests that the container refused, not Concord. The container gives a status and no useful message. */
public final class ContainerProblems {
    /** Rule for paths, both in Concord and in the container. */
    public static final String PATH_RULE =
            "the path must be valid percent-encoded UTF-8 without an encoded '/', '\\', '#' or dot segment "
                    + "(give such a key as " + Routes.KV + "?" + QueryParameters.KEY + "=, and such a namespace as "
                    + Routes.KV + "?" + QueryParameters.NAMESPACE
                    + "=; in the name of a lock or a service, write ~2F in place of %2F)";

    private ContainerProblems() {}

    public static Problem ofStatus(int status) {
        return switch (status) {
            case 401 -> new Problem(ErrorCode.UNAUTHORIZED, Problem.NO_TOKEN);
            case 403 -> new Problem(ErrorCode.FORBIDDEN, "the token has no group that allows this");
            case 404 -> new Problem(ErrorCode.NOT_FOUND, "no such path; entries are at /v1/kv/{key}");
            case 405 ->
                new Problem(
                        ErrorCode.METHOD_NOT_ALLOWED,
                        "the path does not support this method; the Allow header names the supported ones");
            case 406 ->
                new Problem(
                        ErrorCode.NOT_ACCEPTABLE,
                        "no format that the Accept header allows is available; widen the header");
            case 413 -> new Problem(ErrorCode.TOO_LARGE, "the body is larger than the server accepts");
            case 415 ->
                new Problem(ErrorCode.UNSUPPORTED_MEDIA_TYPE, "the Content-Type must have the form type/subtype");
            default ->
                status >= 500
                        ? new Problem(ErrorCode.INTERNAL, "the node failed to answer; its log has the details")
                        : new Problem(
                                ErrorCode.INVALID_REQUEST,
                                PATH_RULE + ", and the headers must be well-formed (a Content-Type is type/subtype)");
        };
    }

    /** Returns such a problem as a failure, for a servlet that refuses what JAX-RS would refuse. */
    public static RequestFailure asFailure(ErrorCode code) {
        return new RequestFailure(code, ofStatus(code.status()).detail());
    }
}
