package io.concord.it;

import io.concord.cli.dev.keys.TokenGroup;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Runs the {@link OpenApiContract} on the embedded server, without the operations that Open Liberty serves itself. */
@OnEmbeddedHost
@Tag("wide")
class EmbeddedOpenApiIT extends OpenApiContract {
    /** Their examples name the member {@code n2}, which the embedded server does not have. */
    private static final Set<String> ON_OTHER_MEMBERS = Set.of("removeMember", "promoteMember");

    private final EmbeddedHost host;

    EmbeddedOpenApiIT(EmbeddedHost host) {

        this.host = host;
    }

    @Override
    List<OpenApiOperation> operations() {
        return OpenApiDocument.ofYaml(OpenApiDocument.text()).operations().stream()
                .filter(operation -> !operation.isOfTheContainer())
                .toList();
    }

    @Override
    URI endpoint() {
        return host.endpoint();
    }

    /** The examples remove the key that signs Concord's own tokens. The token of the store needs no key. */
    @Override
    String token(TokenGroup group) {
        return group == TokenGroup.ADMIN ? host.store().token() : host.token("alice", group, Duration.ofHours(1));
    }

    @Override
    Client client(OpenApiOperation operation, @Nullable String token) {
        return new Client(host.endpoint(), token);
    }

    @Override
    boolean isExpected(OpenApiOperation operation, HttpResponse<byte[]> response) {
        return ON_OTHER_MEMBERS.contains(operation.id())
                ? response.statusCode() == 409
                : super.isExpected(operation, response);
    }
}
