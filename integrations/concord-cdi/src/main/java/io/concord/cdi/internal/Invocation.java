package io.concord.cdi.internal;

import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.annotation.CacheInvocationParameter;
import javax.cache.annotation.CacheKeyInvocationContext;
import org.jspecify.annotations.Nullable;

/** A call of an annotated method, as key generators and cache resolvers see it. */
record Invocation(Operation operation, InvocationContext call) implements CacheKeyInvocationContext<Annotation> {
    private record Argument(AnnotatedParameter<?> parameter, InvocationContext call)
            implements CacheInvocationParameter {
        @Override
        public Class<?> getRawType() {
            return parameter.getJavaParameter().getType();
        }

        @Override
        public @Nullable Object getValue() {
            return call.getParameters()[parameter.getPosition()];
        }

        @Override
        public Set<Annotation> getAnnotations() {
            return Set.copyOf(parameter.getAnnotations());
        }

        @Override
        public int getParameterPosition() {
            return parameter.getPosition();
        }
    }

    /** Returns the only key argument, or else a list of them. A single list is wrapped, so that it differs from several arguments. */
    Object defaultKey() {
        var parts = Arrays.stream(getKeyParameters())
                .map(each -> withoutArrays(each.getValue()))
                .toList();
        var only = parts.size() == 1 ? parts.get(0) : null;
        return only == null || only instanceof List ? parts : only;
    }

    /** Returns a supplier of the key in its present state. The default key has copies of arrays, so it is built again. */
    Supplier<Object> following(Object key) {
        for (var parameter : getKeyParameters()) {
            var value = parameter.getValue();
            if (value != null && value.getClass().isArray() && key.equals(defaultKey())) {
                return this::defaultKey;
            }
        }
        return () -> key;
    }

    private static @Nullable Object withoutArrays(@Nullable Object value) {
        if (value == null || !value.getClass().isArray()) {
            return value;
        }
        return IntStream.range(0, Array.getLength(value))
                .mapToObj(i -> withoutArrays(Array.get(value, i)))
                .toList();
    }

    private CacheInvocationParameter[] arguments(List<AnnotatedParameter<?>> parameters) {
        return parameters.stream().map(each -> new Argument(each, call)).toArray(CacheInvocationParameter[]::new);
    }

    @Override
    public CacheInvocationParameter[] getAllParameters() {
        return arguments(operation.parameters);
    }

    @Override
    public CacheInvocationParameter[] getKeyParameters() {
        return arguments(operation.keyParameters);
    }

    @Override
    public @Nullable CacheInvocationParameter getValueParameter() {
        return operation.valueParameters.isEmpty() ? null : new Argument(operation.valueParameters.get(0), call);
    }

    @Override
    public Object getTarget() {
        return call.getTarget();
    }

    @Override
    public Method getMethod() {
        return operation.getMethod();
    }

    @Override
    public Set<Annotation> getAnnotations() {
        return operation.getAnnotations();
    }

    @Override
    public Annotation getCacheAnnotation() {
        return operation.getCacheAnnotation();
    }

    @Override
    public String getCacheName() {
        return operation.getCacheName();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return Stream.of(this, call)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the call cannot be unwrapped to " + type.getName() + "; use InvocationContext"));
    }
}
