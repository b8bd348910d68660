package io.concord.spi;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a container that closes: Concord's beans end after the application's beans. Their last methods and tasks may use locks
 * and caches, but the container knows no dependency between an executor and the beans that its tasks call.
 *
 * @param names of the beans, the oldest first
 * @param destruction destroys a bean after the beans that depend on it, and no bean twice
 */
public record ShutdownOrder(
        List<String> names,
        Function<String, @Nullable Object> beans,
        Function<String, String[]> dependencies,
        Consumer<String> destruction) {

    /**
     * Destroys all beans but the connections to the cluster, and the beans that they or the caller need to reach it. A destroyed bean
     * of Concord may call this again, and so ends after the remaining beans, too.
     *
     * @param caller the name of the bean that is being destroyed
     */
    public void destroyOthers(String caller) {
        var ofCaller = new HashSet<String>();
        addWithDependencies(caller, ofCaller);
        var needed = new HashSet<String>();
        for (var name : names) {
            var bean = beans.apply(name);
            boolean isConnection = bean instanceof Suspendable || bean instanceof TokenCallback;
            if (!name.equals(caller) && (isConnection || (ofCaller.contains(name) && isResource(bean)))) {
                addWithDependencies(name, needed);
            }
        }
        needed.add(caller);
        for (int i = names.size() - 1; i >= 0; i--) {
            if (!needed.contains(names.get(i))) {
                destruction.accept(names.get(i));
            }
        }
    }

    /** An executor ends first, because its tasks may need the caller. */
    private static boolean isResource(@Nullable Object bean) {
        return bean instanceof AutoCloseable && !(bean instanceof Executor);
    }

    private void addWithDependencies(String name, Set<String> found) {
        if (found.add(name)) {
            Stream.of(dependencies.apply(name)).forEach(dependency -> addWithDependencies(dependency, found));
        }
    }
}
