package io.concord.client;

import io.concord.client.internal.call.Waiting;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Services and their running instances. */
public interface Services {
    /**
     * Registers an instance of a service until the registration is closed. If the process fails, the instance disappears after 15
     * seconds.
     */
    default Registration register(Instance instance) {
        return Waiting.forChange(registerAsync(instance));
    }

    /** Like {@link #register}. */
    CompletableFuture<Registration> registerAsync(Instance instance);

    /**
     * Returns the instances of a service, in the order of their ids. The first call asks the cluster. From then on the client
     * keeps the list up to date, and returns it from memory, also while the cluster cannot be reached.
     */
    default List<Instance> instances(String service) {
        return Waiting.forRead(instancesAsync(service));
    }

    /** Like {@link #instances}. */
    CompletableFuture<List<Instance>> instancesAsync(String service);

    /** Returns the names of all services that have an instance, kept up to date like {@link #instances}. */
    default Set<String> names() {
        return Waiting.forRead(namesAsync());
    }

    /** Like {@link #names}. */
    CompletableFuture<Set<String>> namesAsync();

    /** Passes the instances of a service to an observer, before this method returns and after each change. */
    default Registration observe(String service, Consumer<List<Instance>> observer) {
        return Waiting.forRead(observeAsync(service, observer));
    }

    /** Like {@link #observe}. */
    CompletableFuture<Registration> observeAsync(String service, Consumer<List<Instance>> observer);

    /**
     * Calls a listener whenever the client has updated a list that it keeps in memory: that of {@link #names} when any instance of
     * any service has changed, and that of {@link #instances} for each service. The client keeps a list only after the first call
     * that asks for it. The listener runs on the thread of a watch, so it must return quickly.
     */
    Registration onChange(Runnable listener);
}
