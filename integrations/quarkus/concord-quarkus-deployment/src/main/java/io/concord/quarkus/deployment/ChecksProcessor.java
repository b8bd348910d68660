package io.concord.quarkus.deployment;

import io.concord.quarkus.runtime.QuarkusCache;
import io.quarkus.bootstrap.BootstrapConstants;
import io.quarkus.builder.Version;
import io.quarkus.cache.CacheResult;
import io.quarkus.cache.CaffeineCache;
import io.quarkus.cache.runtime.caffeine.CaffeineCacheImpl;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.smallrye.config.common.utils.ConfigSourceUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;

/** Checks the version of Quarkus, and names the places where an annotation cannot keep its promise. */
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
                .filter(annotation -> !annotation.target().asMethod().name().endsWith("$suspendImpl"))
                .forEach(ChecksProcessor::check);
        if (capabilities.isPresent(Capability.HIBERNATE_REACTIVE)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Concord does not see the sessions and transactions of Hibernate Reactive, so cached values can be stale."
                            + " Put each cache annotation on the method that opens the session or transaction, and turn off the second-level cache.");
        }
    }

    @BuildStep
    @Produce(ServiceStartBuildItem.class)
    void checkVersion(CurateOutcomeBuildItem application) throws NoSuchMethodException {
        var range = application.getApplicationModel().getDependencies().stream()
                .filter(jar -> jar.getArtifactId().equals("concord-quarkus"))
                .findAny()
                .orElseThrow()
                .getContentTree()
                .apply(BootstrapConstants.DESCRIPTOR_PATH, file -> supportedVersions(file.getUrl()));
        if (!QuarkusVersion.isWithin(Version.getVersion(), range)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "concord-quarkus supports Quarkus " + range + ", and is not tested with " + Version.getVersion()
                            + ". Upgrade Concord, or test your caches with two instances.");
        }
        // A new method would act on the empty map of the superclass.
        for (var method : CaffeineCache.class.getMethods()) {
            if (QuarkusCache.class
                                    .getMethod(method.getName(), method.getParameterTypes())
                                    .getDeclaringClass()
                            == CaffeineCacheImpl.class
                    && !method.getName().equals("getName")) {
                throw new IllegalStateException("concord-quarkus does not implement " + method + "; upgrade Concord");
            }
        }
    }

    private static String supportedVersions(URL descriptor) {
        try {
            return ConfigSourceUtil.urlToMap(descriptor).getOrDefault("requires-quarkus-version", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
                            + " acts when the method returns, although its work can go on, so cached values can be stale, and a suspending function can hang. Return a Uni or a CompletionStage.");
        }
    }
}
