package io.concord.spring;

import java.util.concurrent.CompletionException;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * A second run of Spring's interceptor, for a hit that the first run took for a miss. Spring and the application's decorators turn the
 * stored value into the method's result. The body does not run.
 */
final class HitReplay extends MethodCall {
    final Object stored;

    private HitReplay(MethodCall first, Object stored) {
        super(first, first.source);
        this.stored = stored;
        followedHit();
    }

    /** @throws CompletionException if Spring does not answer the call with the hit */
    static @Nullable Object resultOf(MethodCall first, Object stored) {
        try {
            return new HitReplay(first, stored).intercept((MethodInterceptor) first.source.aspect());
        } catch (Throwable e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public Object proceed() {
        throw new IllegalStateException(name() + " must run although its cache has a value");
    }
}
