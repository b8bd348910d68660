package io.concord.server.http.requests;

import io.concord.core.model.Escaped;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request. Unknown parameters are refused, so that a misspelled one is not ignored; so are repeated
 * ones, except lists.
 */
public final class Query {
    public static final Query NONE = new Query(Map.of());

    private static final Set<String> LISTS = Set.of(QueryParameters.TAG);

    /** Defaults of the OpenAPI document that do not fit every request of their operation. Generated Go clients always send them. */
    private static final Map<String, String> DEFAULTS = Map.of(
            QueryParameters.LIMIT, "100",
            QueryParameters.KEYS_ONLY, "false",
            QueryParameters.SHARED, "false",
            QueryParameters.PERMITS, "1");

    private final Map<String, List<String>> parameters;

    private Query(Map<String, List<String>> parameters) {
        this.parameters = parameters;
    }

    /**
     * Returns the query of a request.
     *
     * @param known the parameters that the request takes
     * @param conditions the headers of {@link Conditions} that it takes; a request with another one is refused
     */
    public static Query of(HttpServletRequest request, Set<String> known, String... conditions) {
        Conditions.refuseOthers(request, conditions);
        return parse(request.getQueryString(), known);
    }

    public static Query parse(@Nullable String raw, Set<String> known) {
        var parameters = new LinkedHashMap<String, List<String>>();
        if (raw != null && !raw.isEmpty()) {
            for (var pair : raw.split("&", -1)) {
                var equals = pair.indexOf('=');
                var name = PercentDecoder.query(equals < 0 ? pair : pair.substring(0, equals));
                var value = PercentDecoder.query(equals < 0 ? "" : pair.substring(equals + 1));
                add(parameters, name, value, known);
            }
        }
        return new Query(parameters);
    }

    public Optional<String> single(String name) {
        var values = all(name);
        if (values.size() > 1) {
            throw repeated(name);
        }
        return values.stream().findFirst();
    }

    /** Returns a parameter that names the object of the request, because the path of the route does not. */
    public String required(String name, String route) {
        return single(name)
                .orElseThrow(() -> RequestFailure.invalid(
                        "no " + name + " is given: use " + route + "/{" + name + "} or " + route + "?" + name + "="));
    }

    /** Returns a number from 1 to a maximum. */
    public int count(String name, int otherwise, int max) {
        long count = number(name, otherwise);
        if (count < 1 || count > max) {
            throw RequestFailure.invalid(
                    "query parameter '" + name + "' is " + count + "; it must be between 1 and " + max);
        }
        return (int) count;
    }

    /** Returns all values of a parameter that is a list. */
    public List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    /** Returns whether a raw query lacks a parameter. */
    public static boolean isWithout(@Nullable String raw, String name) {
        return raw == null
                || Arrays.stream(raw.split("&", -1))
                        .noneMatch(pair -> pair.equals(name) || pair.startsWith(name + "="));
    }

    public long number(String name, long otherwise) {
        var text = single(name).orElse(null);
        return text == null
                ? otherwise
                : wholeNumber(text)
                        .orElseThrow(() -> RequestFailure.invalid("query parameter '" + name + "' is '"
                                + Escaped.text(text) + "'; it must be a 64-bit whole number"));
    }

    /** Parses a 64-bit whole number from a request. Returns empty for any other text. */
    public static Optional<Long> wholeNumber(String text) {
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the key in a parameter or a path. Refuses an invalid one with the code {@code invalid-key}. */
    public static Key key(String text) {
        try {
            return new Key(text);
        } catch (InvalidValueException e) {
            throw new RequestFailure(ErrorCode.INVALID_KEY, String.valueOf(e.getMessage()));
        }
    }

    /** Returns a revision of the store, a number from 0. */
    public long revision(String name, long otherwise) {
        long revision = number(name, otherwise);
        if (revision < 0) {
            throw RequestFailure.invalid(
                    "query parameter '" + name + "' is " + revision + "; a revision is at least 0");
        }
        return revision;
    }

    /** Returns true for {@code true} or a parameter without value, and false if it is {@code false} or not given. */
    public boolean flag(String name) {
        var text = single(name).orElse("false");
        return switch (text) {
            case "true", "" -> true;
            case "false" -> false;
            default ->
                throw RequestFailure.invalid(
                        "query parameter '" + name + "' is '" + Escaped.text(text) + "'; it must be true or false");
        };
    }

    /** Refuses parameters that the resource knows but that cannot be used in this request, unless they have their default. */
    public void refuse(String... names) {
        for (var name : names) {
            if (all(name).stream().anyMatch(value -> !value.equals(DEFAULTS.get(name)))) {
                throw RequestFailure.invalid("query parameter '" + name + "' cannot be used in this request");
            }
        }
    }

    private static void add(Map<String, List<String>> parameters, String name, String value, Set<String> known) {
        if (!known.contains(name)) {
            throw RequestFailure.invalid("query parameter '" + Escaped.text(name)
                    + "' is unknown; this request accepts: " + String.join(", ", new TreeSet<>(known)));
        }
        var values = parameters.computeIfAbsent(name, first -> new ArrayList<>());
        if (!values.isEmpty() && !LISTS.contains(name)) {
            throw repeated(name);
        }
        values.add(value);
    }

    private static RequestFailure repeated(String name) {
        return RequestFailure.invalid("query parameter '" + name + "' is given more than once");
    }
}
