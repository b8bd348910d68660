package io.concord.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Marks a class of the HTTP contract. It runs twice, so that the hosts cannot drift apart: with an {@link EmbeddedHost}, and with
 * the {@link SharedCluster} on Open Liberty. Its constructor takes a {@link Host}. The default part of the tests has the first
 * run, and the wide part the second. {@code -Dhost=} selects {@code embedded}, {@code liberty} or {@code both}. A class with
 * the tag {@code wide} has both runs in the wide part.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("contract")
@ClassTemplate
@ExtendWith(OnBothHosts.Runs.class)
@interface OnBothHosts {
    /** Provides one run of the class for each host. */
    final class Runs implements ClassTemplateInvocationContextProvider {
        @Override
        public boolean supportsClassTemplate(ExtensionContext context) {
            return true;
        }

        @Override
        public Stream<Run> provideClassTemplateInvocationContexts(ExtensionContext context) {
            var host = context.getTags().contains("wide") ? "both" : System.getProperty("host", "both");
            return Stream.of(
                            new Run("embedded", OnEmbeddedHost.Resolver::host),
                            new Run("liberty", run -> Host.of(SharedCluster.running(run))))
                    .filter(run -> List.of("both", run.name()).contains(host));
        }
    }

    /** The run of a class on one host. */
    record Run(String name, Function<ExtensionContext, Host> host)
            implements ClassTemplateInvocationContext, ParameterResolver {
        @Override
        public String getDisplayName(int index) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Host.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return host.apply(context);
        }
    }
}
