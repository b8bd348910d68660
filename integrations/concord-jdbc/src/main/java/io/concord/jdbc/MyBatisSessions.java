package io.concord.jdbc;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ibatis.executor.loader.WriteReplaceInterface;
import org.apache.ibatis.javassist.util.proxy.Proxy;
import org.apache.ibatis.mapping.ResultMap;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Clears MyBatis's cache of the session before a load, so that the load runs its SQL. Loaded only if MyBatis is present.
 *
 * @param isLazy whether any mapping loads an association on demand
 * @param others the sessions of other libraries
 */
record MyBatisSessions(boolean isLazy, Sessions others) implements Sessions {
    /** @throws CannotFollowException if a mapper has a cache */
    static Sessions of(ListableBeanFactory beans, Sessions others) {
        boolean isLazy = false;
        for (var factory : beans.getBeansOfType(SqlSessionFactory.class).values()) {
            var configuration = factory.getConfiguration();
            if (configuration.isCacheEnabled() && !configuration.getCacheNames().isEmpty()) {
                throw new CannotFollowException(
                        "MyBatis's caches " + new TreeSet<>(configuration.getCacheNames())
                                + " would answer loads without SQL",
                        "Set mybatis.configuration.cache-enabled=false");
            }
            // The collection also has markers for ambiguous names.
            isLazy |= Stream.of(configuration.getResultMaps().toArray())
                    .anyMatch(each -> each instanceof ResultMap map
                            && map.getResultMappings().stream()
                                    .anyMatch(one -> one.isLazy() && one.getNestedQueryId() != null));
        }
        return new MyBatisSessions(isLazy, others);
    }

    @Override
    public void begin() {
        Sessions.bound(SqlSessionHolder.class)
                .forEach(holder -> holder.getSqlSession().clearCache());
        others.begin();
    }

    @Override
    public BooleanSupplier end(Recording load, @Nullable Object result) {
        if (isLazy
                && !LazyParts.of(result, load, MyBatisSessions::isProxy, MyBatisSessions::withoutHibernate)
                        .isEmpty()) {
            load.doubt("its result has a lazy association of MyBatis, whose tables are not seen. Set fetchType=eager");
        }
        return others.end(load, result);
    }

    /** Looking into a collection of Hibernate would load it. */
    private static Object withoutHibernate(Object object) {
        return object.getClass().getName().startsWith("org.hibernate.") ? List.of() : object;
    }

    private static boolean isProxy(Object object) {
        return object instanceof WriteReplaceInterface || object instanceof Proxy;
    }

    @Override
    public boolean hasUnflushed(Set<String> tables) {
        return others.hasUnflushed(tables);
    }
}
