import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.function.Consumer;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.WatchApi;

/** Connects the client of the library {@code native}. */
record Connection(String endpoint, String token) {

    <T> T api(Class<T> type) throws ReflectiveOperationException {
        return type.getConstructor(ApiClient.class).newInstance(client());
    }

    void watch(String prefix, long fromRevision, Consumer<InputStream> follower) throws ApiException {
        var client = client();
        client.setResponseInterceptor(response -> {
            if (response.statusCode() == 200) {
                follower.accept(response.body());
            }
        });
        new WatchApi(client).watch(null, prefix, null, fromRevision, null, null, null, null);
    }

    static int status(Exception refusal) {
        return ((ApiException) refusal).getCode();
    }

    private ApiClient client() {
        var files = new SimpleModule().addSerializer(File.class, new JsonSerializer<File>() {
            @Override
            public void serialize(File file, JsonGenerator json, SerializerProvider provider) throws IOException {
                Files.copy(file.toPath(), (OutputStream) json.getOutputTarget());
            }
        });
        var client = new ApiClient();
        client.updateBaseUri(endpoint);
        client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token));
        client.setObjectMapper(client.getObjectMapper().registerModule(files));
        return client;
    }
}
