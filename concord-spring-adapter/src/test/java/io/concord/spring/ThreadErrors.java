package io.concord.spring;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Throws an {@link OutOfMemoryError} in threads of the client, at the beginning of one of its methods. A test needs {@link ThrowingClasses} for that.
 */
public final class ThreadErrors {
    private static volatile BooleanSupplier isDue = () -> false;
    private static volatile @Nullable OutOfMemoryError thrown;

    /** The kinds of threads that run code of the client. */
    enum Kind {
        READER("concord-client-\\d+-reader-.*"),
        WORKER("concord-client-\\d+-worker-.*"),
        CALLBACK("concord-client-\\d+-callback-.*"),
        TIMER("concord-client-\\d+-timer-.*"),
        WATCH("concord-client-\\d+-watch-.*"),
        LISTENER("concord-client-\\d+-listener-.*"),
        STEP("concord-step-.*"),
        ALARM("concord-alarm-.*"),
        HTTP_SELECTOR("HttpClient-\\d+-SelectorManager");

        private final Pattern name;

        Kind(String name) {
            this.name = Pattern.compile(name);
        }

        boolean isCurrent() {
            return name.matcher(Thread.currentThread().getName()).matches();
        }
    }

    private ThreadErrors() {}

    /** Throws one error, in the method with this number that threads of a kind enter from now on. */
    static void throwOnce(Kind kind, int method) {
        var entered = new AtomicInteger();
        thrown = null;
        isDue = () -> kind.isCurrent() && entered.incrementAndGet() == method;
    }

    /** Lets each method throw in these threads. */
    static void keepThrowing(Predicate<Kind> kinds) {
        thrown = null;
        isDue = () -> Arrays.stream(Kind.values()).filter(kinds).anyMatch(Kind::isCurrent);
    }

    static void stop() {
        isDue = () -> false;
    }

    /** Returns the last error; null if none was thrown yet. */
    static @Nullable OutOfMemoryError thrown() {
        return thrown;
    }

    /** Each method of the client calls this first. An error in a static initializer would break its class for all later tests. */
    public static void enter() {
        if (isDue.getAsBoolean()
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.noneMatch(frame -> frame.getMethodName().equals("<clinit>")))) {
            var error = new OutOfMemoryError("thrown by the test");
            thrown = error;
            throw error;
        }
    }
}
