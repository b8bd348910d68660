package io.concord.spring.boot;

import io.concord.settings.ConfigVariables;
import java.util.ArrayList;
import java.util.Map;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Keeps a test on its embedded store, although Boot lets environment variables override the files of the application. */
final class StoreOfTest {
    private static final String ENDPOINTS = ConcordClientProperties.PREFIX + ".endpoints";

    private StoreOfTest() {}

    /** Returns the setting with the address of the store; empty outside of a test with an embedded store. */
    static Map<String, String> settings(Binder binder) {
        var ofSources = new ArrayList<Object>();
        // A binder shows its sources only to a handler.
        var collector = new BindHandler() {
            @Override
            public <T> Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                for (var source : context.getSources()) {
                    var property = source.getConfigurationProperty(name);
                    if (property != null) {
                        ofSources.add(property.getValue());
                    }
                }
                return target;
            }
        };
        var address = binder.bind(ENDPOINTS, Bindable.of(String.class), collector);
        return address.isBound()
                ? ConfigVariables.storeOfTest(address.get(), ofSources.stream())
                        .map(store -> Map.of(ENDPOINTS, store))
                        .orElse(Map.of())
                : Map.of();
    }
}
