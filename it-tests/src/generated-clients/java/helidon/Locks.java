import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.ext.ContextResolver;
import java.net.URI;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.openapitools.client.api.CoordinationApi;

/** Takes a lock and reads its holders through the client of the generator {@code java-helidon-client}. */
public class Locks {

    /** Jackson refuses unknown members by default. */
    public static class LenientJson implements ContextResolver<ObjectMapper> {
        @Override
        public ObjectMapper getContext(Class<?> type) {
            return new ObjectMapper()
                    .findAndRegisterModules()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        }
    }

    public static void main(String[] arguments) throws Exception {
        var locks = locks("CONCORD_ENDPOINTS");
        var lock = locks.acquireLock("helidon", null, "5m", null, null, null, null, null, null, null);
        check(lock.getFence(), "helidon;" + lock.getToken());
        var queue = locks.getLock("helidon", null, null);
        check(queue.getHolders().get(0).getToken(), lock.getToken());

        var later = locks("LATER_RELEASE").getLock("later", null, null);
        check(later.getHolders().size(), 1);
        System.out.println("done");
    }

    private static CoordinationApi locks(String variable) {
        var token = System.getenv("CONCORD_TOKEN");
        ClientRequestFilter signIn = request -> request.getHeaders().putSingle("Authorization", "Bearer " + token);
        return RestClientBuilder.newBuilder()
                .baseUri(URI.create(System.getenv(variable)))
                .register(signIn, ClientRequestFilter.class)
                .register(new LenientJson())
                .build(CoordinationApi.class);
    }

    private static void check(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }
}
