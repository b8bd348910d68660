package io.concord.spring.boot.internal.refresh;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.cloud.context.scope.refresh.RefreshScope;

/**
 * Keeps the last instance of a bean with {@code @RefreshScope} while a new one refuses a value. It stands between the bean factory and
 * Spring Cloud's scope, and extends that class only because Spring Cloud recognises the scope by its type.
 */
public final class ConfigScope extends RefreshScope {
    private final RefreshScope scope;
    private final Map<String, Object> lastGood = new ConcurrentHashMap<>();
    /** The scope destroys these beans before it creates them again, so their last instance is unusable. */
    private final Set<String> disposable = ConcurrentHashMap.newKeySet();

    private ConfigScope(RefreshScope scope) {
        this.scope = scope;
    }

    public static void install(ConfigurableBeanFactory beans) {
        if (beans.getRegisteredScope("refresh") instanceof RefreshScope scope) {
            beans.registerScope("refresh", new ConfigScope(scope));
        }
    }

    @Override
    public Object get(String bean, ObjectFactory<?> factory) {
        return scope.get(bean, () -> create(bean, factory));
    }

    private Object create(String bean, ObjectFactory<?> factory) {
        try {
            Object instance = factory.getObject();
            lastGood.put(bean, instance);
            return instance;
        } catch (RuntimeException e) {
            var last = lastGood.get(bean);
            if (last == null || disposable.contains(bean) || !ConfigRefusals.isInvalidValue(e)) {
                lastGood.remove(bean);
                throw e;
            }
            ConfigRefusals.log(bean, "keeps its old values", e);
            return last;
        }
    }

    @Override
    public void registerDestructionCallback(String bean, Runnable callback) {
        disposable.add(bean);
        scope.registerDestructionCallback(bean, callback);
    }

    @Override
    public @Nullable Object remove(String bean) {
        return scope.remove(bean);
    }

    @Override
    public @Nullable Object resolveContextualObject(String key) {
        return scope.resolveContextualObject(key);
    }

    @Override
    public boolean refresh(String bean) {
        return scope.refresh(bean);
    }

    @Override
    public void refreshAll() {
        scope.refreshAll();
    }
}
