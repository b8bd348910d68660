package io.concord.spring;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.SimpleKeyGenerator;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.expression.Expression;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * An eviction or put of a method, as far as it is known before the method returns. Only getters of the application run a second time
 * for that.
 *
 * @param caches their names; empty if any cache of the call may be meant
 * @param expression null for the default key
 * @param isConditional whether the values may stay: the eviction has a condition, or a put may have an equal value
 */
record EvictionPlan(Set<String> caches, Keys keys, @Nullable Expression expression, boolean isConditional) {
    static final EvictionPlan UNKNOWN = new EvictionPlan(Set.of(), Keys.UNKNOWN, null, true);

    /** The result, a bean, a type, an assignment, or the call of a method that is no getter. */
    private static final Pattern UNFORESEEABLE = Pattern.compile(
            "#result|[@&=]|\\+\\+|--|\\bnew\\b|\\b(?!(get|is)[A-Z]\\w*\\(\\)|to(String|LowerCase|UpperCase)\\(\\)|concat\\()\\w+\\s*\\(");

    private static final SpelExpressionParser PARSER = new SpelExpressionParser();
    private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

    enum Keys {
        ONE,
        ALL,
        UNKNOWN
    }

    /** The part of Spring's root object that needs no cache. */
    public record Root(
            Method method,
            String methodName,
            List<@Nullable Object> args,
            @Nullable Object target) {}

    /** @param mayHaveDecorator a decorator or a resolver of the application can change the keys and the names */
    static List<EvictionPlan> of(
            Collection<CacheOperation> operations, CacheAspectSupport spring, boolean mayHaveDecorator) {
        return operations.stream()
                .filter(each -> each instanceof CachePutOperation
                        || (each instanceof CacheEvictOperation evict && !evict.isBeforeInvocation()))
                .map(each -> mayHaveDecorator ? UNKNOWN : of(each, spring))
                .toList();
    }

    private static EvictionPlan of(CacheOperation operation, CacheAspectSupport spring) {
        var names = operation.getCacheNames();
        boolean isConditional = !operation.getCondition().isEmpty() || operation instanceof CachePutOperation;
        if (operation instanceof CacheEvictOperation evict && evict.isCacheWide()) {
            return new EvictionPlan(names, Keys.ALL, null, isConditional);
        }
        var key = operation.getKey();
        boolean isKnown = key.isBlank()
                ? operation.getKeyGenerator().isEmpty()
                        && spring.getKeyGenerator().getClass() == SimpleKeyGenerator.class
                : !UNFORESEEABLE.matcher(key).find();
        var unknown = new EvictionPlan(names, Keys.UNKNOWN, null, true);
        try {
            return isKnown
                    ? new EvictionPlan(
                            names, Keys.ONE, key.isBlank() ? null : PARSER.parseExpression(key), isConditional)
                    : unknown;
        } catch (ParseException reportedBySpringLater) {
            return unknown;
        }
    }

    boolean concerns(String cache) {
        return caches.isEmpty() || caches.contains(cache);
    }

    /** Returns the key of a call; null if there is none, or if it cannot be computed yet. */
    @Nullable Object key(Method method, MethodInvocation call) {
        if (keys != Keys.ONE) {
            return null;
        }
        var arguments = call.getArguments();
        try {
            if (expression == null) {
                return method.isVarArgs() ? null : SimpleKeyGenerator.generateKey(arguments);
            }
            var root = new Root(method, method.getName(), Arrays.asList(arguments), call.getThis());
            return expression.getValue(new MethodBasedEvaluationContext(root, method, arguments, NAMES));
        } catch (RuntimeException reportedBySpringLater) {
            return null;
        }
    }
}
