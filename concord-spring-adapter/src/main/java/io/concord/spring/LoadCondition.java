package io.concord.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.StringUtils;

/**
 * Tells whether Spring stores a result for {@code Cacheable}, in a method that also has {@code CachePut}. If so, one put of each missed key
 * is a load, and only a second one is a change.
 */
final class LoadCondition {
    /** A bean, Spring's root object, an assignment, or the call of a method that is no getter. Those must not run a second time. */
    private static final Pattern UNREPEATABLE = Pattern.compile(
            "@|#root|#this|(?<![=!<>])=(?!=)|\\+\\+|--|\\bnew\\b|\\b(?!((get|is|has)[A-Z]\\w*|size|length)\\(\\)|(and|or|not)\\b)\\w+\\s*\\(");

    private static final SpelExpressionParser PARSER = new SpelExpressionParser();

    private final Method method;
    private final int caches;
    private final List<String> unless;

    LoadCondition(Method method, Collection<CacheOperation> operations) {
        var loads = operations.stream()
                .filter(CacheableOperation.class::isInstance)
                .map(CacheableOperation.class::cast)
                .toList();
        this.method = method;
        this.caches =
                loads.stream().mapToInt(load -> load.getCacheNames().size()).sum();
        this.unless = loads.stream()
                .map(CacheableOperation::getUnless)
                .filter(StringUtils::hasText)
                .toList();
    }

    /** Returns false in doubt. After a hit in any of its caches, Spring loads none. */
    boolean holds(int misses, @Nullable Object[] arguments, @Nullable Object result) {
        return misses == caches && unless.stream().allMatch(expression -> isFalse(expression, arguments, result));
    }

    private boolean isFalse(String expression, @Nullable Object[] arguments, @Nullable Object result) {
        var context =
                new MethodBasedEvaluationContext(new Object(), method, arguments, new DefaultParameterNameDiscoverer());
        context.setVariable("result", result);
        try {
            return !UNREPEATABLE.matcher(expression).find()
                    && !Boolean.TRUE.equals(PARSER.parseExpression(expression).getValue(context, Boolean.class));
        } catch (RuntimeException needsSpringsContext) {
            return false;
        }
    }
}
