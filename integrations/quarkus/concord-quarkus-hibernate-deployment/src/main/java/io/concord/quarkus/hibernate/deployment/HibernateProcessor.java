package io.concord.quarkus.hibernate.deployment;

import io.concord.quarkus.deployment.IsChosen;
import io.concord.quarkus.deployment.QuarkusVersion;
import io.concord.quarkus.hibernate.runtime.SecondLevelCache;
import io.concord.quarkus.hibernate.runtime.SessionStart;
import io.concord.quarkus.runtime.ConcordRecorder;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.cache.runtime.CacheBuildConfig;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.hibernate.orm.deployment.PersistenceUnitDescriptorBuildItem;
import io.quarkus.hibernate.orm.deployment.integration.HibernateOrmIntegrationRuntimeConfiguredBuildItem;
import io.quarkus.hibernate.orm.runtime.RequestScopedSessionHolder;
import java.util.List;
import org.jboss.jandex.AnnotationTransformation;

/** Adds the second-level cache, and the observer of the requests' sessions. */
@BuildSteps(onlyIf = IsChosen.class)
class HibernateProcessor {
    @BuildStep
    List<HibernateOrmIntegrationRuntimeConfiguredBuildItem> secondLevelCaches(
            List<PersistenceUnitDescriptorBuildItem> units, CacheBuildConfig caches) {
        // This class gives Hibernate the sizes and times that the regions read.
        QuarkusVersion.require("io.quarkus.hibernate.orm.deployment.HibernateConfigUtil");
        return units.stream()
                .filter(unit -> caches.type().equals(ConcordRecorder.TYPE) && !unit.isReactive())
                .map(PersistenceUnitDescriptorBuildItem::getPersistenceUnitName)
                .map(name -> new HibernateOrmIntegrationRuntimeConfiguredBuildItem(ConcordRecorder.TYPE, name)
                        .setInitListener(new SecondLevelCache(name)))
                .toList();
    }

    @BuildStep
    AdditionalBeanBuildItem beans() {
        return new AdditionalBeanBuildItem(SessionStart.class, SessionStart.Binding.class);
    }

    @BuildStep
    AnnotationsTransformerBuildItem observeSessions() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                .whenClass(RequestScopedSessionHolder.class)
                .transform(holder -> holder.add(SessionStart.Binding.class)));
    }
}
