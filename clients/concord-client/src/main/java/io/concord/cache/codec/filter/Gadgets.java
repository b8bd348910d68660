package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.Classes;
import java.util.Set;

/**
 * Classes that published attacks on Java serialization use: they call methods that their data chooses. A declared supertype never
 * allows them. The list is a second defence, and cannot be complete.
 */
public final class Gadgets {
    /** The beginnings of names. They match anywhere in a name, because a shaded jar puts its own package before them. */
    private static final Set<String> NAMES = Classes.names("""
            jackson.databind.node. POJONode
            org.apache.commons.beanutils .BeanComparator 2.BeanComparator
            org.apache.commons.collections. functors.Invoker functors.Instantiate functors.Prototype keyvalue.TiedMapEntry
            org.apache.commons.collections4. functors.Invoker functors.Instantiate functors.Prototype keyvalue.TiedMapEntry
            org.apache.commons.fileupload. disk.DiskFileItem
            org.apache.xalan. xsltc.trax.TemplatesImpl internal.xsltc.trax.TemplatesImpl
            org.codehaus.groovy.runtime. ConvertedClosure MethodClosure
            org.hibernate. engine.spi.TypedValue property.access.spi.GetterMethodImpl type.ComponentType
            org.springframework. aop.framework.JdkDynamicAopProxy aop.target.HotSwappableTargetSource
            org.springframework. core.SerializableTypeWrapper$MethodInvoke transaction.jta.JtaTransactionManager
            com.mchange.v2. c3p0. naming.
            com.sun.rowset. JdbcRowSetImpl
            .feed.impl. EqualsBean ObjectBean ToStringBean
            """);

    private Gadgets() {}

    public static boolean contains(Class<?> type) {
        return NAMES.stream().anyMatch(type.getName()::contains);
    }

    /** Returns whether a pattern for this package could allow a gadget. */
    public static boolean occurIn(String packageName) {
        return NAMES.stream()
                .anyMatch(name -> (packageName + ".").contains(name.substring(0, name.lastIndexOf('.') + 1)));
    }
}
