package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Sends every example of the OpenAPI document to a host and checks the responses against the document. */
abstract class OpenApiContract {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Order of the methods on one path: an entry is put before it is read, and deleted last. */
    private static final List<String> ORDER = List.of("put", "get", "head", "post", "delete");

    /** The outcomes of these operations have members of other types, as the description of the schema says. */
    private static final Set<String> OTHER_OUTCOMES = Set.of("createToken", "rotateKeys");

    private final OpenApiLinks links = new OpenApiLinks();
    private final Map<TokenGroup, String> tokens = new EnumMap<>(TokenGroup.class);

    /** Returns the operations that the host serves. */
    abstract List<OpenApiOperation> operations() throws IOException;

    /** Returns the address of any node. */
    abstract URI endpoint();

    /** Returns a client of the node that accepts an operation. */
    abstract Client client(OpenApiOperation operation, @Nullable String token);

    /** Returns the token of a group for the examples of one operation. */
    abstract String token(TokenGroup group);

    /** Returns whether the first example of an operation has the answer that it should have on this host. */
    boolean isExpected(OpenApiOperation operation, HttpResponse<byte[]> response) {
        // The JDK's client cannot send the headers of a handshake; StandingConnectionIT opens WebSockets.
        return response.statusCode() < 300 || operation.isHandshake();
    }

    @TestFactory
    Stream<DynamicTest> every_operation_answers_as_described() throws IOException {
        var operations = operations();
        var paths = operations.stream().map(OpenApiOperation::path).distinct().toList();
        return operations.stream()
                .sorted(Comparator.comparing((OpenApiOperation operation) -> paths.indexOf(operation.path()))
                        .thenComparing(operation -> ORDER.indexOf(operation.method())))
                .map(operation -> DynamicTest.dynamicTest(operation.toString(), () -> drive(operation)));
    }

    private void drive(OpenApiOperation operation) throws IOException {
        tokens.clear();
        if (operation.path().contains("/flags/")) {
            // Earlier examples delete all entries.
            new Client(endpoint(), token(TokenGroup.WRITER))
                    .put("flags/new-checkout", "{\"variants\": {\"on\": true, \"off\": false}}");
        }
        if (operation.id().equals("showCachedEntry")) {
            new Client(endpoint(), token(TokenGroup.WRITER)).put("l:4711", "{\"percent\": 5}");
        }
        var requests = OpenApiRequest.of(operation, links.to(operation));
        var answers = new OpenApiAnswers(operation);

        for (var refused : refusals(operation)) {
            var response = send(operation, requests.get(0), refused);
            answers.check(requests.get(0), response);
            assertThat(response.statusCode()).isEqualTo(refused == null ? 401 : 403);
        }
        checkCondition(operation, requests.get(0));
        await().pollDelay(Duration.ZERO).atMost(TIMEOUT).until(() -> {
            var response = send(operation, requests.get(0), operation.role().orElse(null));
            answers.check(requests.get(0), response);
            links.follow(operation, response);
            return isExpected(operation, response);
        });
        for (var request : requests) {
            var response = send(operation, request, operation.role().orElse(null));
            answers.check(request, response);
            checkOutcome(operation, request, response);
        }
    }

    /** An operation refuses a condition that it does not take. Otherwise it would do what the caller wanted to prevent. */
    private void checkCondition(OpenApiOperation operation, OpenApiRequest request) throws IOException {
        if (operation.parameters().stream()
                .noneMatch(parameter -> parameter.name().equals("If-Match"))) {
            var response = send(
                    operation,
                    request.with("If-Match", "\"17\""),
                    operation.role().orElse(null));
            assertThat(response.statusCode()).as(Client.text(response)).isEqualTo(400);
        }
    }

    /** Reads the outcome of a write by the id of the request, and checks it against the document. */
    private void checkOutcome(OpenApiOperation operation, OpenApiRequest request, HttpResponse<byte[]> response)
            throws IOException {
        var id = Client.header(response, "Idempotency-Key");
        if (response.statusCode() >= 300 || id.isEmpty() || OTHER_OUTCOMES.contains(operation.id())) {
            return;
        }
        var outcome = new Client(
                        endpoint(), tokens.computeIfAbsent(operation.role().orElseThrow(), this::token))
                .send("GET", "/v1/requests?id=" + URLEncoder.encode(id, StandardCharsets.UTF_8), null);
        assertThat(outcome.statusCode())
                .as("%s: %s", request, Client.text(outcome))
                .isEqualTo(200);
        var reading = operation.document().operations().stream()
                .filter(other -> other.id().equals("getOutcome"))
                .findFirst();
        new OpenApiAnswers(reading.orElseThrow()).check(request, outcome);
    }

    /** Returns the callers that must be refused: one without a token ({@code null}) and each weaker role. */
    private static List<@Nullable TokenGroup> refusals(OpenApiOperation operation) {
        return operation.role().stream()
                .flatMap(needed -> Stream.concat(
                        Stream.of((TokenGroup) null),
                        Stream.of(TokenGroup.values()).filter(group -> group.compareTo(needed) < 0)))
                .toList();
    }

    private HttpResponse<byte[]> send(OpenApiOperation operation, OpenApiRequest request, @Nullable TokenGroup group)
            throws IOException {
        return client(operation, group == null ? null : tokens.computeIfAbsent(group, this::token))
                .send(
                        request.method(),
                        request.target(),
                        request.body().map(OpenApiOperation.Body::bytes).orElse(null),
                        request.headers().toArray(String[]::new));
    }
}
