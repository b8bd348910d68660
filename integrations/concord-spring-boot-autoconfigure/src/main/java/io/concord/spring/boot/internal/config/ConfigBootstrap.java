package io.concord.spring.boot.internal.config;

import static org.springframework.util.ClassUtils.getMethod;
import static org.springframework.util.ReflectionUtils.invokeMethod;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Keeps the imports of an application in Boot's bootstrap context. It uses reflection, because the types of that context are in
 * different packages in Spring Boot 3 and 4.
 */
public final class ConfigBootstrap implements RuntimeHintsRegistrar {
    private static final Method CONTEXT = getMethod(ConfigDataLoaderContext.class, "getBootstrapContext");
    private static final Class<?> TYPE = CONTEXT.getReturnType();
    private static final Class<?> SUPPLIER = sibling("BootstrapRegistry$InstanceSupplier");
    private static final Method SUPPLIER_OF = getMethod(SUPPLIER, "of", Object.class);
    private static final Method FIND = getMethod(TYPE, "getOrElse", Class.class, Object.class);
    private static final Method REGISTER = getMethod(TYPE, "register", Class.class, SUPPLIER);
    private static final Method ON_CLOSE = getMethod(TYPE, "addCloseListener", ApplicationListener.class);
    private static final Method APPLICATION =
            getMethod(sibling("BootstrapContextClosedEvent"), "getApplicationContext");

    private static Class<?> sibling(String name) {
        return ClassUtils.resolveClassName(TYPE.getPackageName() + "." + name, TYPE.getClassLoader());
    }

    /** Returns the imports of the application. A refresh of Spring Cloud Context gets the same ones as the start. */
    static ImportedConfigs imports(ConfigDataLoaderContext loading) {
        var bootstrap = invokeMethod(CONTEXT, loading);
        if (invokeMethod(FIND, bootstrap, ImportedConfigs.class, null) instanceof ImportedConfigs known) {
            return known;
        }
        var configs = new ImportedConfigs();
        ApplicationListener<ApplicationEvent> attach = event -> configs.attach(
                (ConfigurableApplicationContext) Objects.requireNonNull(invokeMethod(APPLICATION, event)));
        invokeMethod(REGISTER, bootstrap, ImportedConfigs.class, invokeMethod(SUPPLIER_OF, null, configs));
        invokeMethod(ON_CLOSE, bootstrap, attach);
        return configs;
    }

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        List.of(CONTEXT, SUPPLIER_OF, FIND, REGISTER, ON_CLOSE, APPLICATION)
                .forEach(method -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
    }
}
