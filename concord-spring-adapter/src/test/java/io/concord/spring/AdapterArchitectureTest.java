package io.concord.spring;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.concord.jcache.ConcordCachingProvider;
import org.junit.jupiter.api.Test;

/** Checks that the adapter uses only the client's public API. */
class AdapterArchitectureTest {
    private static final JavaClasses ADAPTER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.concord.spring");

    @Test
    void the_adapter_depends_only_on_spring_and_the_public_api_of_the_client() {
        classes()
                .that()
                .resideInAPackage("io.concord.spring")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "javax.cache..",
                        "jakarta.transaction",
                        "jakarta.persistence",
                        "org.jspecify..",
                        "org.springframework..",
                        "org.aopalliance..",
                        "org.reactivestreams..",
                        "reactor..",
                        "io.concord.jcache",
                        "io.concord.jcache.api",
                        "io.concord.spring")
                .check(ADAPTER);
    }

    @Test
    void the_adapter_uses_neither_http_nor_spring_boot() {
        noClasses()
                .that()
                .resideInAPackage("io.concord.spring")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net.http..", "org.springframework.boot..")
                .check(ADAPTER);
    }

    @Test
    void the_adapter_uses_no_internal_class_of_the_client_but_the_provider() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "io\\.concord\\.jcache\\.(?!" + ConcordCachingProvider.class.getSimpleName() + "|api\\.).*")
                .check(ADAPTER);
    }
}
