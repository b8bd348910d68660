package io.concord.server.http.flags;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.flags.Evaluation;
import io.concord.core.flags.Flag;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.problems.Problem;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Evaluations and errors in the JSON of OFREP. */
final class OfrepJson {

    private static final String ERROR_CODE = "errorCode";
    private static final String ERROR_DETAILS = "errorDetails";

    /** The error codes of OpenFeature that occur. */
    enum Failure {
        FLAG_NOT_FOUND,
        PARSE_ERROR,
        INVALID_CONTEXT,
        GENERAL
    }

    private OfrepJson() {}

    /** Returns the result of an evaluation, which can be a failure. Without a value, the provider returns the caller's default. */
    static JsonObject evaluation(Flag flag, Evaluation evaluation) {
        if (evaluation.reason() == Evaluation.Reason.ERROR) {
            return failure(flag.key(), flag.isValid() ? Failure.GENERAL : Failure.PARSE_ERROR, evaluation.error());
        }
        var variant = evaluation.variant();
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("key", flag.key());
        json.put("reason", evaluation.reason().name());
        // Python's provider fails if the member is missing.
        json.put("variant", variant == null ? "" : variant);
        if (variant != null) {
            json.put("value", flag.json().get(Flag.VARIANTS).get(variant).plain(number -> number));
        }
        return JSON.createObjectBuilder(json).add("metadata", metadata(flag)).build();
    }

    /** The protocol allows only booleans, texts and numbers. */
    private static JsonObjectBuilder metadata(Flag flag) {
        var members = new LinkedHashMap<String, Object>();
        flag.json().get(Flag.METADATA).members().forEach((name, member) -> {
            var value = member.value();
            if (value != null && !member.isObject() && !member.isList()) {
                members.put(name, value);
            }
        });
        return JSON.createObjectBuilder(members);
    }

    /** @param flag empty if the failure concerns all flags */
    static JsonObject failure(String flag, Failure failure, @Nullable String details) {
        var json = flag.isEmpty()
                ? JSON.createObjectBuilder()
                : JSON.createObjectBuilder().add("key", flag);
        return json.add(ERROR_CODE, failure.name())
                .add(ERROR_DETAILS, FlagJson.shortened(String.valueOf(details)))
                .build();
    }

    static boolean isFailure(JsonObject result) {
        return result.containsKey(ERROR_CODE);
    }

    /** Returns the response with a failure. It is also a {@link Problem}, so that the audit log and the metrics see an error. */
    static Response refusal(JsonObject failure) {
        var code = failure.getString(ERROR_CODE).equals(Failure.FLAG_NOT_FOUND.name())
                ? ErrorCode.NOT_FOUND
                : ErrorCode.INVALID_REQUEST;
        var problem = new Problem(code, failure.getString(ERROR_DETAILS), failure, 0);
        return Response.fromResponse(problem.toResponse(null))
                .type(MediaType.APPLICATION_JSON)
                .build();
    }
}
