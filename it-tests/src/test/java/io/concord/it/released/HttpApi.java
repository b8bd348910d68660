package io.concord.it.released;

import io.concord.core.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Lists the HTTP interface as the OpenAPI document describes it. {@code OpenApiTest} keeps the document equal to the code. */
final class HttpApi {
    private static final Set<String> METHODS = Set.of("get", "head", "put", "post", "delete", "patch", "options");
    /** In ascending order: each role includes those before it. */
    private static final List<String> ROLES = List.of("concord-reader", "concord-writer", "concord-admin");

    private static final String SCHEMAS = "#/components/schemas/";

    /** Whether a value occurs in requests, in responses, or in both. */
    private record Use(boolean asked, boolean returned) {}

    private static final Use ASKED = new Use(true, false);
    private static final Use RETURNED = new Use(false, true);

    private final JsonNode document;
    private final Set<String> asked = new TreeSet<>();
    private final Set<String> returned = new TreeSet<>();

    private HttpApi(JsonNode document) {
        this.document = document;
    }

    static Stream<String> facts() {
        var file = Objects.requireNonNull(HttpApi.class.getResourceAsStream("/META-INF/openapi.yaml"), "openapi.yaml");
        var api = new HttpApi(new YAMLMapper().readTree(file));
        var facts = new ArrayList<>(api.operations().toList());
        facts.addAll(api.problems().toList());
        // The schemas come last, because only now it is known whether requests or responses use them.
        facts.addAll(api.schemas().toList());
        return Stream.concat(facts.stream(), errors());
    }

    private static Stream<String> errors() {
        return Arrays.stream(ErrorCode.values())
                .flatMap(error -> Stream.of(
                        "error " + error.code() + " has the status " + error.status(),
                        "error " + error.code() + " has the effect "
                                + error.effect().name().toLowerCase(Locale.ROOT)));
    }

    /** Returns the headers and content of problem responses, which are the same for all operations. */
    private Stream<String> problems() {
        return document.at("/components/responses").values().stream()
                .flatMap(answer -> codes(answer).stream()
                        .map(code -> "error " + code + " ")
                        .flatMap(error -> Stream.concat(headers(error, answer), content(error, answer, RETURNED))));
    }

    private static Collection<String> codes(JsonNode answer) {
        return answer.at("/content/application~1problem+json/examples").propertyNames();
    }

    private static Stream<String> headers(String start, JsonNode answer) {
        return answer.path("headers").propertyNames().stream().map(header -> start + "with " + header);
    }

    private Stream<String> operations() {
        return document.path("paths")
                .propertyStream()
                .flatMap(path -> path.getValue()
                        .propertyStream()
                        .filter(method -> METHODS.contains(method.getKey()))
                        .flatMap(method -> operation(path.getValue(), method.getValue())
                                .map(fact ->
                                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey() + " " + fact)));
    }

    private Stream<String> operation(JsonNode item, JsonNode operation) {
        var body = resolved(operation.path("requestBody"));
        return Stream.of(
                        roles(operation),
                        parameters(item, operation).values().stream().flatMap(this::parameter),
                        body.path("required").asBoolean(false) ? Stream.of("needs a body") : Stream.<String>of(),
                        content("body ", body, ASKED),
                        operation
                                .path("responses")
                                .propertyStream()
                                .flatMap(answer -> answer("answers " + answer.getKey(), resolved(answer.getValue()))))
                .flatMap(facts -> facts);
    }

    private static Stream<String> roles(JsonNode operation) {
        if (!operation.has("x-concord-role")) {
            return Stream.of("serves everybody");
        }
        var weakest = ROLES.indexOf(operation.get("x-concord-role").asString());
        return ROLES.stream().skip(weakest).map(role -> "serves " + role);
    }

    /** Returns the parameters by location and name. An operation's own parameter overrides one of its path. */
    private Map<String, JsonNode> parameters(JsonNode item, JsonNode operation) {
        var parameters = new LinkedHashMap<String, JsonNode>();
        Stream.of(item, operation)
                .flatMap(owner -> owner.path("parameters").values().stream())
                .map(this::resolved)
                // The path itself names its parameters.
                .filter(parameter -> !parameter.path("in").asString().equals("path"))
                .forEach(parameter -> parameters.put(name(parameter), parameter));
        return parameters;
    }

    private static String name(JsonNode parameter) {
        return parameter.path("in").asString() + " " + parameter.path("name").asString();
    }

    private Stream<String> parameter(JsonNode parameter) {
        var name = name(parameter);
        var schema = parameter.path("schema");
        return Stream.of(
                        value(name, schema, ASKED),
                        parameter.path("required").asBoolean(false) ? Stream.of("needs " + name) : Stream.<String>of(),
                        Stream.of("default", "x-concord-default")
                                .filter(schema::has)
                                .map(keyword ->
                                        name + " = " + schema.get(keyword).asString()))
                .flatMap(facts -> facts);
    }

    private Stream<String> answer(String answers, JsonNode answer) {
        var codes = codes(answer);
        return codes.isEmpty()
                ? Stream.of(
                                Stream.of(answers),
                                headers(answers + " ", answer),
                                content(answers + " ", answer, RETURNED))
                        .flatMap(facts -> facts)
                : codes.stream().map(code -> answers + " " + code);
    }

    private Stream<String> content(String start, JsonNode owner, Use use) {
        return owner.path("content")
                .propertyStream()
                .flatMap(type -> body(start, type.getKey(), type.getValue().path("schema"), use));
    }

    /** A raw body is any bytes, like a body without a schema. If it allows every content type, it allows JSON. */
    private Stream<String> body(String start, String mediaType, JsonNode schema, Use use) {
        if (!schema.path("$ref").asString("").equals(SCHEMAS + "Bytes")) {
            return value(start + mediaType, schema, use);
        }
        return (mediaType.equals("*/*") ? Stream.of(mediaType, "application/json") : Stream.of(mediaType))
                .map(name -> start + name + ": any");
    }

    private Stream<String> schemas() {
        return document.at("/components/schemas")
                .propertyStream()
                .filter(schema -> isNamed(schema.getValue()))
                .flatMap(schema -> value(
                        schema.getKey(),
                        schema.getValue(),
                        new Use(asked.contains(schema.getKey()), returned.contains(schema.getKey()))));
    }

    /** Returns the type of a value and, for objects and lists, the types of its members or elements. */
    private Stream<String> value(String path, JsonNode schema, Use use) {
        var target = resolved(schema);
        if (schema.has("$ref") && isNamed(target)) {
            var name = schema.path("$ref").asString().substring(SCHEMAS.length());
            note(name, use);
            return Stream.of(path + ": " + name);
        }
        return Stream.of(
                        Stream.of(path + ": " + type(target)),
                        Stream.of("oneOf", "anyOf")
                                .flatMap(choice -> target.path(choice).values().stream())
                                .flatMap(choice -> value(path, choice, use)),
                        target.path("enum").values().stream().map(word -> path + " can be " + word.asString()),
                        target.has("items") ? value(path + "[]", target.get("items"), use) : Stream.<String>of(),
                        target.path("properties")
                                .propertyStream()
                                .flatMap(member -> value(path + "." + member.getKey(), member.getValue(), use)),
                        target.path("required").values().stream()
                                .map(JsonNode::asString)
                                .flatMap(member -> required(path, member, use)))
                .flatMap(facts -> facts);
    }

    private static Stream<String> required(String path, String member, Use use) {
        return Stream.concat(
                use.asked() ? Stream.of(path + " needs " + member) : Stream.of(),
                use.returned() ? Stream.of(path + "." + member + " is always there") : Stream.of());
    }

    private void note(String name, Use use) {
        var isNewlyAsked = use.asked() && asked.add(name);
        var isNew = use.returned() && returned.add(name);
        if (isNewlyAsked || isNew) {
            value(name, document.at("/components/schemas/" + name), use).forEach(fact -> {});
        }
    }

    private static boolean isNamed(JsonNode schema) {
        return Stream.of("properties", "enum", "oneOf", "anyOf").anyMatch(schema::has);
    }

    private static String type(JsonNode schema) {
        var type = schema.path("type").asString("any");
        return schema.has("format") && type.equals("string")
                ? type + " " + schema.get("format").asString()
                : type;
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref")
                ? resolved(document.at(node.get("$ref").asString().substring(1)))
                : node;
    }
}
