package io.concord.cache.internal;

import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Supplier;

/** Receives the types that cached methods declare for their keys and values. Managers unwrap to it. */
public interface MethodTypes {
    /**
     * Lets all caches of the manager that have {@code preset=shared} serialize these types. A repeated call with an equal supplier is cheap.
     *
     * @param types runs on any thread when a cache first needs it, so it must not use the application's container
     */
    void declare(Supplier<List<Type>> types);
}
