import jakarta.ws.rs.client.ClientRequestFilter;
import java.io.InputStream;
import java.net.URI;
import java.util.function.Consumer;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.openapitools.client.api.ApiException;
import org.openapitools.client.api.WatchApi;

/** Connects the client of the library {@code microprofile}. */
record Connection(String endpoint, String token) {

    <T> T api(Class<T> type) {
        ClientRequestFilter signIn = request -> request.getHeaders().putSingle("Authorization", "Bearer " + token);
        var builder = RestClientBuilder.newBuilder()
                .baseUri(URI.create(endpoint))
                .register(signIn, ClientRequestFilter.class);
        return builder.build(type);
    }

    void watch(String prefix, long fromRevision, Consumer<InputStream> follower) throws ApiException {
        follower.accept(api(WatchApi.class).watch(null, prefix, null, fromRevision, null, null, null, null));
    }

    static int status(Exception refusal) {
        // Jersey wraps the exception.
        var cause = refusal instanceof ApiException ? refusal : refusal.getCause();
        return ((ApiException) cause).getResponse().getStatus();
    }
}
