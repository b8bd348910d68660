package io.concord.spring.boot;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code spring.cache.type} is not set. The property has no value for Concord's manager, so an application that sets
 * it wants one of Boot's.
 */
final class OnUnsetCacheType extends SpringBootCondition {
    private static final String PROPERTY = "spring.cache.type";

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        var type = context.getEnvironment().getProperty(PROPERTY, "");
        var outcome = ConditionMessage.forCondition("Concord caches");
        return type.isBlank()
                ? ConditionOutcome.match(outcome.because(PROPERTY + " is not set"))
                : ConditionOutcome.noMatch(outcome.because(PROPERTY + " is " + type));
    }
}
