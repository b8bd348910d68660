package io.concord.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Passes an {@link EmbeddedHost} to a test class that needs neither Open Liberty nor several members. Each class has its own. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@BesideSharedCluster
@ExtendWith(OnEmbeddedHost.Resolver.class)
public @interface OnEmbeddedHost {
    /** Starts the host when the class first needs it, and stops it after the last test. */
    final class Resolver implements ParameterResolver {
        private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(Resolver.class);

        static EmbeddedHost host(ExtensionContext context) {
            var ofClass = context;
            while (ofClass.getTestMethod().isPresent()) {
                ofClass = ofClass.getParent().orElseThrow();
            }
            return ofClass.getStore(NAMESPACE)
                    .computeIfAbsent("running", key -> EmbeddedHost.start(), EmbeddedHost.class);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return Host.class.isAssignableFrom(parameter.getParameter().getType());
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return host(context);
        }
    }
}
