package io.concord.spring.boot.internal.refresh;

import java.lang.System.Logger.Level;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.origin.Origin;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ClassUtils;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.FieldError;

/** Recognises that a bean refuses a value, and logs that without the value. */
final class ConfigRefusals {
    private static final System.Logger LOG = System.getLogger(ConfigRefresh.class.getName());

    private ConfigRefusals() {}

    /** Throws if a {@code @Value} of a bean cannot be converted. It creates no instance, so it suits beans with resources. */
    static void checkValues(ConfigurableListableBeanFactory beans, String bean) {
        var factoryMethod = ((RootBeanDefinition) beans.getMergedBeanDefinition(bean)).getResolvedFactoryMethod();
        var type = ClassUtils.getUserClass(Objects.requireNonNullElse(beans.getType(bean), Object.class));
        var points = new ArrayList<DependencyDescriptor>();
        ReflectionUtils.doWithFields(
                type, field -> points.add(new DependencyDescriptor(field, false)), ConfigRefusals::hasPlainValue);
        var code = new ArrayList<Executable>(
                factoryMethod == null ? List.of(type.getDeclaredConstructors()) : List.of(factoryMethod));
        ReflectionUtils.doWithMethods(type, code::add);
        code.stream()
                .flatMap(one -> Stream.of(one.getParameters()))
                .filter(parameter -> hasPlainValue(parameter) || hasPlainValue(parameter.getDeclaringExecutable()))
                .forEach(parameter ->
                        points.add(new DependencyDescriptor(MethodParameter.forParameter(parameter), false)));
        RuntimeException refusal = null;
        for (var point : points) {
            try {
                beans.resolveDependency(point, bean);
            } catch (RuntimeException e) {
                if (!isInvalidValue(e)) {
                    // The creation of the bean reports it.
                    return;
                }
                refusal = e;
            }
        }
        if (refusal != null) {
            throw refusal;
        }
    }

    /** An expression can read beans that have not changed yet. */
    private static boolean hasPlainValue(AnnotatedElement element) {
        var value = element.getAnnotation(Value.class);
        return value != null && !value.value().contains("#{");
    }

    /** A missing property does not count, because it may be a withdrawn secret. Nor does a failure that a retry may cure. */
    static boolean isInvalidValue(RuntimeException failure) {
        return causes(failure).noneMatch(PlaceholderResolutionException.class::isInstance)
                && causes(failure).anyMatch(ConfigRefusals::quotesValue);
    }

    static void log(String bean, String consequence, RuntimeException failure) {
        var line = "bean '" + bean + "' " + consequence;
        causes(failure)
                .filter(ConfigRefusals::quotesValue)
                .findFirst()
                .map(cause -> cause instanceof BindException binding
                        ? withoutValues(binding)
                        : cause.getClass().getSimpleName())
                .ifPresentOrElse(
                        reason -> LOG.log(Level.WARNING, line + ", because a new value is invalid: " + reason),
                        () -> LOG.log(Level.WARNING, line, failure));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    private static boolean quotesValue(Throwable failure) {
        return failure instanceof BindException
                || failure instanceof IllegalArgumentException
                || failure instanceof DateTimeException
                || failure instanceof URISyntaxException
                || failure instanceof MalformedURLException
                || failure instanceof TypeMismatchException
                || failure instanceof ConversionException
                || failure instanceof BeanExpressionException;
    }

    private static String withoutValues(BindException failure) {
        if (failure.getCause() instanceof BindValidationException invalid) {
            return invalid.getValidationErrors().getAllErrors().stream()
                    .map(error -> error.getObjectName() + (error instanceof FieldError one ? "." + one.getField() : "")
                            + " " + error.getDefaultMessage())
                    .toList()
                    .toString();
        }
        var origin = Origin.from(failure.getProperty());
        return failure.getMessage() + (origin == null ? "" : ", from " + origin);
    }
}
