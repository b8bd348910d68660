package io.concord.spring.session;

import java.io.InvalidObjectException;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SimpleBeanTargetSource;
import org.springframework.beans.factory.BeanFactory;

/**
 * Stores the proxy of a scoped bean by its name. A session-scoped bean has such proxies for the scoped beans that it uses, and their
 * classes are not safe to read.
 *
 * @param beans null if the repository is no bean
 */
record ScopedBeans(@Nullable BeanFactory beans) {
    /** Stored sessions have the names of this class and its component. */
    record Reference(String name) implements Serializable {}

    /** Returns a reference if the object is the proxy of a scoped bean, and otherwise the object. */
    static Object referenceOr(Object object) {
        return object instanceof ScopedObject
                        && object instanceof Advised proxy
                        && proxy.getTargetSource() instanceof SimpleBeanTargetSource target
                        && ScopedProxyUtils.isScopedTarget(target.getTargetBeanName())
                ? new Reference(ScopedProxyUtils.getOriginalBeanName(target.getTargetBeanName()))
                : object;
    }

    Object proxyOf(Reference reference) throws InvalidObjectException {
        if (beans == null || !beans.containsBean(ScopedProxyUtils.getTargetBeanName(reference.name()))) {
            throw new InvalidObjectException("this application has no scoped bean '" + reference.name() + "'");
        }
        return beans.getBean(reference.name());
    }
}
