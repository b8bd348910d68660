package io.concord.server.json;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.util.ServiceLoader;
import java.util.function.Function;

/** The server's only JSON-P provider. The methods of {@code jakarta.json.Json} would search the class path for one at each call. */
public final class JsonFactory {
    /** Creates builders, parsers and values. Thread-safe. */
    public static final JsonProvider JSON = find();

    private JsonFactory() {}

    /** Returns an array with one object for each element, in their order. */
    public static <T> JsonArrayBuilder array(Iterable<T> elements, Function<T, JsonObjectBuilder> described) {
        var array = JSON.createArrayBuilder();
        elements.forEach(element -> array.add(described.apply(element)));
        return array;
    }

    /**
     * Searches with the server's class loader, whichever thread comes first. Around an embedded server, the thread's own loader may
     * have the application's provider, which extends another copy of the API.
     */
    private static JsonProvider find() {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(JsonFactory.class.getClassLoader());
        try {
            return JsonProvider.provider();
        } catch (JsonException e) {
            // The system property jakarta.json.provider names a class of the application, which the server cannot see.
            return ServiceLoader.load(JsonProvider.class).findFirst().orElseThrow(() -> e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
