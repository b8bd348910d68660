package io.concord.client.internal.services;

import io.concord.client.Entries;
import io.concord.client.Entry;
import io.concord.client.Instance;
import io.concord.client.Registration;
import io.concord.client.Services;
import io.concord.client.internal.call.Calls;
import io.concord.core.format.FormatException;
import io.concord.core.model.CoordinationName;
import io.concord.core.protocol.client.Json;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Services: each instance is an entry that expires unless the instance registers again. */
public final class FoundServices implements Services {
    private static final System.Logger LOG = System.getLogger(Services.class.getName());
    private static final String PREFIX = "services/";

    private final Calls calls;
    private final Entries<String> store;
    private final Set<Presence> presences = ConcurrentHashMap.newKeySet();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The instances of those services that were asked for, by their prefix. */
    private final Map<String, CompletableFuture<AtomicReference<List<Instance>>>> copies = new ConcurrentHashMap<>();

    public FoundServices(Calls calls, Entries<String> store) {
        this.calls = calls;
        this.store = store;
    }

    @Override
    public CompletableFuture<Registration> registerAsync(Instance instance) {
        var presence = new Presence(calls, store, instance);
        presences.add(presence);
        var first = presence.renew().thenApply(answer -> answer);
        return calls.begin(() -> end(presence), first, "instance '" + instance.id() + "'", Optional::empty);
    }

    private CompletableFuture<?> end(Presence presence) {
        presences.remove(presence);
        return presence.end();
    }

    @Override
    public CompletableFuture<List<Instance>> instancesAsync(String service) {
        return current(prefix(service));
    }

    @Override
    public CompletableFuture<Set<String>> namesAsync() {
        return current(PREFIX)
                .thenApply(instances ->
                        instances.stream().map(Instance::service).collect(Collectors.toCollection(TreeSet::new)));
    }

    @Override
    public CompletableFuture<Registration> observeAsync(String service, Consumer<List<Instance>> observer) {
        return store.observeAsync(prefix(service), entries -> observer.accept(instances(entries)));
    }

    @Override
    public Registration onChange(Runnable listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return calls.registrations().add(() -> CompletableFuture.completedFuture(listeners.remove(listener)));
    }

    /** Registers all instances again, without waiting for their next renewal. */
    public CompletableFuture<?> renewAll() {
        return CompletableFuture.allOf(
                presences.stream().map(Presence::renewNow).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<List<Instance>> current(String prefix) {
        return copies.compute(
                        prefix,
                        (key, before) -> before == null || before.isCompletedExceptionally() ? follow(key) : before)
                .thenApply(AtomicReference::get);
    }

    private CompletableFuture<AtomicReference<List<Instance>>> follow(String prefix) {
        var latest = new AtomicReference<List<Instance>>();
        return store.observeAsync(prefix, entries -> {
                    var instances = instances(entries);
                    var before = latest.getAndSet(instances);
                    if (before != null && !before.equals(instances)) {
                        listeners.forEach(FoundServices::inform);
                    }
                })
                .thenApply(registration -> latest);
    }

    private static void inform(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a listener for changes of services has failed", e);
        }
    }

    static String prefix(String service) {
        return PREFIX + CoordinationName.encode(service) + "/";
    }

    private static List<Instance> instances(Map<String, Entry<String>> entries) {
        return entries.values().stream()
                .map(FoundServices::instance)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the instance; empty if its entry was written by other means and has another form. */
    static Optional<Instance> instance(Entry<String> entry) {
        var name = entry.key().substring(PREFIX.length()).split("/", 2);
        try {
            var json = Json.parse(entry.value());
            var metadata = json.find("metadata").map(Json::members).orElse(Map.of()).entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, member -> member.getValue().text()));
            return Optional.of(new Instance(
                    CoordinationName.decode(name[0]),
                    CoordinationName.decode(name[name.length - 1]),
                    json.get("address").text(),
                    (int) json.get("port").number(),
                    metadata));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
