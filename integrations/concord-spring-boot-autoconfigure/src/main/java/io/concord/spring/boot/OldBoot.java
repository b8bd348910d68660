package io.concord.spring.boot;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NestedExceptionUtils;

/**
 * Tells an application that its Spring Boot is older than the supported ones: in the log, and as the cause if a class or a method is
 * missing. The start goes on, because some parts work with older versions.
 */
final class OldBoot implements ApplicationListener<ApplicationContextInitializedEvent>, FailureAnalyzer {
    private static final Pattern OLD = Pattern.compile("([12]\\.|3\\.[0-4]\\.).*");

    @Override
    public void onApplicationEvent(ApplicationContextInitializedEvent event) {
        sentence(SpringBootVersion.getVersion())
                .ifPresent(sentence -> System.getLogger(OldBoot.class.getName()).log(Level.WARNING, sentence));
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        var cause = NestedExceptionUtils.getMostSpecificCause(failure);
        return sentence(SpringBootVersion.getVersion())
                .filter(sentence -> cause instanceof LinkageError || cause instanceof ReflectiveOperationException)
                .map(sentence ->
                        new FailureAnalysis(sentence, "Upgrade Spring Boot. The start failed with " + cause, failure))
                .orElse(null);
    }

    static Optional<String> sentence(@Nullable String version) {
        return Optional.ofNullable(version)
                .filter(OLD.asMatchPredicate())
                .map(old -> "Concord needs Spring Boot 3.5 or newer, but this application has " + old + ".");
    }
}
