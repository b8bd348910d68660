package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManager;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the application has no cache manager, or one of its beans injects a {@link ConcordCacheManager} that it does not define. */
final class OnManagerWanted extends AnyNestedCondition {
    OnManagerWanted() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    interface AsOnlyManager {}

    @ConditionalOnMissingBean(ConcordCacheManager.class)
    @Conditional(OnInjection.class)
    interface BehindAnother {}

    static final class OnInjection extends SpringBootCondition {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return injector(Objects.requireNonNull(context.getBeanFactory()))
                    .map(name -> ConditionOutcome.match("the bean " + name + " injects ConcordCacheManager"))
                    .orElseGet(() -> ConditionOutcome.noMatch("no bean injects ConcordCacheManager"));
        }

        /** Returns the name of a bean that needs a {@link ConcordCacheManager}. */
        static Optional<String> injector(ConfigurableListableBeanFactory beans) {
            var factoryMethods = Arrays.stream(beans.getBeanDefinitionNames())
                    .map(name -> beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                            ? bean.getFactoryMethodMetadata()
                            : null)
                    .filter(Objects::nonNull)
                    .map(method -> method.getDeclaringClassName() + "." + method.getMethodName())
                    .collect(Collectors.toSet());
            return Arrays.stream(beans.getBeanDefinitionNames())
                    .filter(name -> injects(beans.getType(name, false), factoryMethods))
                    .findFirst();
        }

        private static boolean injects(@Nullable Class<?> bean, Set<String> factoryMethods) {
            try {
                return Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass)
                        .filter(type -> !type.getName().startsWith("org.springframework."))
                        .flatMap(type -> injected(type, factoryMethods))
                        .anyMatch(ConcordCacheManager.class::equals);
            } catch (LinkageError lacksOptionalClass) {
                return false;
            }
        }

        private static boolean isRequired(AnnotatedElement point) {
            return Arrays.stream(point.getAnnotations())
                    .anyMatch(annotation -> annotation instanceof Autowired autowired
                            ? autowired.required()
                            : annotation.annotationType().getName().matches("jakarta[.].*[.](Inject|Resource)"));
        }

        /** Leaves out optional points, and the methods of beans whose conditions do not hold. */
        private static Stream<Class<?>> injected(Class<?> type, Set<String> factoryMethods) {
            var methods = Arrays.stream(type.getDeclaredMethods())
                    .filter(method ->
                            isRequired(method) || factoryMethods.contains(type.getName() + "." + method.getName()));
            var fields = Arrays.stream(type.getDeclaredFields()).filter(OnInjection::isRequired);
            return Stream.concat(
                    Stream.<Executable>concat(Arrays.stream(type.getDeclaredConstructors()), methods)
                            .flatMap(each -> Arrays.stream(each.getParameterTypes())),
                    fields.map(Field::getType));
        }
    }
}
