package io.concord.jdbc;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Clears MyBatis's cache of the session before a load, so that the load runs its SQL. Loaded only if MyBatis is present.
 *
 * @param others the sessions of other libraries
 */
record MyBatisSessions(Sessions others) implements Sessions {
    /** @throws CannotFollowException if a mapper has a cache */
    static Sessions of(ListableBeanFactory beans, Sessions others) {
        for (var factory : beans.getBeansOfType(SqlSessionFactory.class).values()) {
            var configuration = factory.getConfiguration();
            if (configuration.isCacheEnabled() && !configuration.getCacheNames().isEmpty()) {
                throw new CannotFollowException(
                        "MyBatis's caches " + new TreeSet<>(configuration.getCacheNames())
                                + " would answer loads without SQL",
                        "Set mybatis.configuration.cache-enabled=false");
            }
        }
        return new MyBatisSessions(others);
    }

    @Override
    public Consumer<Recording> begin() {
        Sessions.bound(SqlSessionHolder.class)
                .forEach(holder -> holder.getSqlSession().clearCache());
        return others.begin();
    }

    @Override
    public @Nullable Object contentOf(Object part, Consumer<BooleanSupplier> tests) {
        return others.contentOf(part, tests);
    }

    @Override
    public boolean hasUnflushed(Set<String> tables) {
        return others.hasUnflushed(tables);
    }

    @Override
    public boolean hasAnyUnflushed() {
        return others.hasAnyUnflushed();
    }
}
