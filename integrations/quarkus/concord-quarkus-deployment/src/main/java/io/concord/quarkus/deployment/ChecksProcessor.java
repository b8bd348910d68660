package io.concord.quarkus.deployment;

import io.quarkus.cache.CacheResult;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;

/** Names the places where an annotation cannot keep its promise. */
@BuildSteps(onlyIf = IsChosen.class)
class ChecksProcessor {
    private static final System.Logger LOG = System.getLogger(ChecksProcessor.class.getName());
    private static final Set<String> KNOWN_ATTRIBUTES = Set.of("cacheName", "keyGenerator", "lockTimeout", "value");

    /** Types of results whose work can go on after the method. */
    private static final Pattern UNFINISHED = Pattern.compile(".*[.$](Future|Multi|Publisher|Mono|Flux)");

    @BuildStep
    @Produce(ServiceStartBuildItem.class)
    void check(CombinedIndexBuildItem classes, Capabilities capabilities) {
        Stream.concat(Stream.of(CacheResult.class), ConcordProcessor.EVICTIONS.stream())
                .flatMap(type -> classes.getIndex().getAnnotations(type).stream())
                .filter(annotation -> annotation.target().kind() == AnnotationTarget.Kind.METHOD)
                .forEach(ChecksProcessor::check);
        if (capabilities.isPresent(Capability.HIBERNATE_REACTIVE)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Concord does not see the sessions and transactions of Hibernate Reactive, so cached values can be stale."
                            + " Put each cache annotation on the method that opens the session or transaction, and turn off the second-level cache.");
        }
    }

    private static void check(AnnotationInstance annotation) {
        var method = annotation.target().asMethod();
        var place = "@" + annotation.name().withoutPackagePrefix() + " of "
                + method.declaringClass().name() + "." + method.name();
        for (var attribute : annotation.values()) {
            if (!KNOWN_ATTRIBUTES.contains(attribute.name())) {
                throw new IllegalStateException(place + " has the attribute " + attribute.name()
                        + ", which this version of concord-quarkus would ignore; remove it, or upgrade Concord");
            }
        }
        if (UNFINISHED.matcher(method.returnType().name().toString()).matches()
                || method.parameterTypes().stream()
                        .anyMatch(type -> type.name().toString().equals("kotlin.coroutines.Continuation"))) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    place
                            + " acts when the method returns, although its work can go on, so cached values can be stale. Return a Uni or a CompletionStage.");
        }
    }
}
