package io.concord.spring.session;

import io.concord.client.Concord;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.session.ReactiveFindByIndexNameSessionRepository;
import org.springframework.session.ReactiveSessionRepository;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Keeps the sessions of Spring WebFlux in Concord. It behaves like {@link ConcordSessionRepository} and stores the same entries, so
 * both can share sessions.
 *
 * <p>No method blocks, and nothing happens before a subscription. A save or deletion that has begun goes on if the subscriber
 * cancels. If the cluster does not answer, the result fails with a {@link io.concord.client.ConcordException}. Call the setters
 * before the first use.
 */
public final class ConcordReactiveSessionRepository extends RepositoryBase
        implements ReactiveSessionRepository<ConcordSession>, ReactiveFindByIndexNameSessionRepository<ConcordSession> {
    /**
     * @param concord stays open; the application closes it
     * @param publisher gets the events of all sessions, mostly the application context
     */
    public ConcordReactiveSessionRepository(Concord concord, ApplicationEventPublisher publisher) {
        super(concord, publisher);
    }

    @Override
    public Mono<ConcordSession> createSession() {
        // The generator of ids may wait for the system's random numbers.
        return Mono.fromSupplier(this::create)
                .subscribeOn(Schedulers.boundedElastic())
                .publishOn(Schedulers.parallel());
    }

    @Override
    public Mono<Void> save(ConcordSession session) {
        return mono(() -> untilEnded(saveOf(session))).then();
    }

    private static CompletableFuture<Boolean> untilEnded(SessionSave save) {
        return save.attempt()
                .thenCompose(hasEnded -> hasEnded ? CompletableFuture.completedFuture(true) : untilEnded(save));
    }

    @Override
    public Mono<ConcordSession> findById(String id) {
        return mono(() -> find(id)).flatMap(Mono::justOrEmpty);
    }

    @Override
    public Mono<Void> deleteById(String id) {
        return mono(() -> delete(id).thenApply(deleted -> true)).then();
    }

    /** Returns the sessions of a user. There are no other indexes than {@link #PRINCIPAL_NAME_INDEX_NAME}. */
    @Override
    public Mono<Map<String, ConcordSession>> findByIndexNameAndIndexValue(String indexName, String indexValue) {
        return mono(() -> findByIndex(indexName, indexValue));
    }

    /** Leaves the threads of the client, which a handler could otherwise use up. */
    private static <T> Mono<T> mono(Supplier<CompletableFuture<T>> operation) {
        return Mono.fromFuture(operation, true).publishOn(Schedulers.parallel());
    }
}
