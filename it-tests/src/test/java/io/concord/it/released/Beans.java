package io.concord.it.released;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the beans of the auto-configurations with the public types by which an application can inject them. It reads their
 * declarations, so it does not see the conditions under which a bean exists.
 */
final class Beans {
    private static final String BEAN = "org.springframework.context.annotation.Bean";
    private static final String PROPERTIES =
            "org.springframework.boot.context.properties.EnableConfigurationProperties";

    /** Types that identify no bean, such as {@code AutoCloseable} and the callbacks of the container. */
    private static final Pattern GENERAL =
            Pattern.compile("(java|org\\.springframework\\.(aop|beans|context|core))\\..*");

    private Beans() {}

    static Stream<String> facts() {
        return JavaApi.classes()
                .flatMap(type -> Stream.concat(
                        properties(type), type.getMethods().stream().flatMap(Beans::facts)));
    }

    private static Stream<String> properties(JavaClass configuration) {
        return configuration.tryGetAnnotationOfType(PROPERTIES).flatMap(enabled -> enabled.get("value")).stream()
                .flatMap(types -> Stream.of((JavaClass[]) types))
                .filter(type -> JavaApi.isOurs(type) && JavaApi.isPublic(type))
                .map(type -> "properties can be injected as " + type.getName());
    }

    private static Stream<String> facts(JavaMethod method) {
        return method.tryGetAnnotationOfType(BEAN).stream()
                .flatMap(bean -> names(bean).stream())
                .flatMap(name -> types(method.getRawReturnType()).map(type -> name + " can be injected as " + type));
    }

    private static List<String> names(JavaAnnotation<? extends JavaMethod> bean) {
        return bean.tryGetExplicitlyDeclaredProperty("value")
                .or(() -> bean.tryGetExplicitlyDeclaredProperty("name"))
                .map(names -> List.of((String[]) names))
                .orElse(List.of(bean.getOwner().getName()));
    }

    private static Stream<String> types(JavaClass declared) {
        return declared.getAllClassesSelfIsAssignableTo().stream()
                .filter(type -> !JavaApi.isOurs(type) || JavaApi.isApi(type))
                .map(JavaClass::getName)
                .filter(GENERAL.asMatchPredicate().negate());
    }
}
