package io.concord.spring.boot;

import io.concord.cache.adapter.FrameworkSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionFailedException;

/** Lets Boot bind the word {@code never} to a time below {@code concord.cache}. A converter would also affect the application's properties. */
final class NeverHandler extends AbstractBindHandler {
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of(ConcordCacheProperties.PREFIX);

    private final BindHandler parent;

    NeverHandler(BindHandler parent) {
        super(parent);
        this.parent = parent;
    }

    @Override
    public Object onCreate(ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        return parent.onCreate(name, target, context, result);
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        if (PREFIX.isAncestorOf(name)
                && target.getType().resolve() == Duration.class
                && error instanceof ConversionFailedException failed
                && String.valueOf(failed.getValue()).strip().equalsIgnoreCase("never")) {
            return onSuccess(name, target, context, FrameworkSettings.NEVER);
        }
        return super.onFailure(name, target, context, error);
    }
}
