package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import java.util.stream.StreamSupport;
import javax.cache.Caching;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if Concord is the provider of Boot's JCache manager: {@code spring.cache.jcache.provider} names it, or is not set and
 * no other provider is registered.
 */
final class OnConcordProvider extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        var provider = context.getEnvironment().getProperty(JCacheByDefault.PROVIDER, "");
        var outcome = ConditionMessage.forCondition("Concord as JCache provider:");
        if (provider.isBlank()) {
            boolean isAlone = StreamSupport.stream(Caching.getCachingProviders().spliterator(), false)
                    .allMatch(ConcordCachingProvider.class::isInstance);
            return isAlone
                    ? ConditionOutcome.match(outcome.because("no other provider is named or registered"))
                    : ConditionOutcome.noMatch(outcome.because("another provider is registered"));
        }
        return provider.equals(ConcordCachingProvider.class.getName())
                ? ConditionOutcome.match(outcome.because("it is named by the application"))
                : ConditionOutcome.noMatch(outcome.because(JCacheByDefault.PROVIDER + " is " + provider));
    }
}
