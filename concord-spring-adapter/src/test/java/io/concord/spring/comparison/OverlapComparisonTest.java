package io.concord.spring.comparison;

import static io.concord.spring.comparison.overlap.Overlap.pick;

import io.concord.spring.Container;
import io.concord.spring.comparison.Program.Call;
import io.concord.spring.comparison.Program.Transaction;
import io.concord.spring.comparison.Signature.Advice;
import io.concord.spring.comparison.Signature.Caching;
import io.concord.spring.comparison.Signature.Returns;
import io.concord.spring.comparison.overlap.Fleet;
import io.concord.spring.comparison.overlap.OverlapJudge;
import io.concord.spring.comparison.overlap.Situation;
import io.concord.spring.comparison.overlap.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets the callers of generated methods overlap with a commit. {@code OverlapRun} has the rules. */
@Tag("random")
@Timeout(600)
class OverlapComparisonTest {
    private static Class<?> bean = Object.class;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        bean = Signature.compile(folder);
    }

    @ParameterizedTest
    @CsvSource({"NEAR_WRITER, local", "SLOW_THIRD, local", "NEAR_WRITER, shared"})
    void callers_get_their_own_current_results_with_the_loads_of_caffeine(Situation situation, String preset)
            throws IOException {
        compare(situation, preset);
    }

    @Tag("wide")
    @ParameterizedTest
    @CsvSource({"FAR_WRITER, local", "DEAD_THIRD, local", "FAR_WRITER, shared"})
    void the_same_holds_in_the_slower_situations(Situation situation, String preset) throws IOException {
        compare(situation, preset);
    }

    private static void compare(Situation situation, String preset) throws IOException {
        try (var fleet = new Fleet(situation, preset);
                var application = new Application(bean, Application.managersOf(fleet))) {
            OverlapJudge.run(fleet, List.of(Fleet.WRITER, Fleet.READER), random -> Methods.of(random, application));
        }
    }

    private record Methods(
            Application application, Signature read, Signature update, Transaction transaction, Argument argument)
            implements Subject {
        static Methods of(Random random, Application application) {
            var caching = random.nextBoolean()
                    ? Caching.READ_SYNC
                    : pick(random, List.of(Caching.READ, Caching.READ_TWO, Caching.READ_UNLESS));
            var read = pick(
                    random,
                    Signature.ALL.stream()
                            .filter(method -> method.caching() == caching)
                            .toList());
            var transaction = pick(random, List.of(Transaction.NONE, Transaction.SPRING, Transaction.CONTAINER));
            var update = new Signature(
                    Returns.OBJECT,
                    random.nextInt(4) == 0 ? Caching.CLEAR : Caching.EVICT,
                    transaction == Transaction.NONE || random.nextBoolean() ? Advice.TRANSACTIONAL : Advice.NONE);
            return new Methods(application, read, update, transaction, pick(random, Argument.usual()));
        }

        @Override
        public boolean isSync() {
            return read.caching() == Caching.READ_SYNC;
        }

        @Override
        public Object key(int id) {
            return argument.of(id, 0);
        }

        @Override
        public @Nullable Object read(int instance, Object key, UnaryOperator<Object> load) {
            var result = Run.subscribe(invoke(instance, read, key, () -> wrapped(load.apply(key))))
                    .join();
            if (result instanceof Optional<?> optional) {
                return optional.orElseThrow();
            }
            return result instanceof List<?> list ? list.get(0) : result;
        }

        private Object wrapped(Object value) {
            return switch (read.returns()) {
                case OBJECT, GENERIC -> value;
                case LIST -> new ArrayList<>(List.of(value));
                case OPTIONAL -> Optional.of(value);
                case FUTURE, STAGE -> CompletableFuture.completedFuture(value);
                case MONO -> Mono.just(value);
                case FLUX -> Flux.just(value);
            };
        }

        @Override
        public void update(int id, Runnable commit) {
            Runnable call = () -> invoke(Fleet.WRITER, update, key(id), () -> {
                application.container.putResource(id, (Container.Resource) commit::run);
                return "updated";
            });
            switch (transaction) {
                case SPRING ->
                    new TransactionTemplate(application.transactions).executeWithoutResult(status -> call.run());
                case CONTAINER -> {
                    application.container.begin();
                    call.run();
                    application.container.commit();
                }
                default -> call.run();
            }
        }

        private @Nullable Object invoke(int instance, Signature method, Object key, Callable<?> body) {
            try {
                return application.invoke(instance, new Call(method, 0, 0, 0, false, false, false), key, body);
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(method + " has failed", e);
            }
        }

        @Override
        public String toString() {
            return "%s, %s, transaction %s, key %s".formatted(read, update, transaction, argument);
        }
    }
}
