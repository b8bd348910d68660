package io.concord.jdbc;

import java.util.Arrays;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.ClassUtils;

/** Starts to follow the database once the context has its beans, and refuses the combinations in which results could get old. */
final class FollowerLifeCycle implements SmartInitializingSingleton, DisposableBean {
    private final Follower follower;
    private final ListableBeanFactory beans;
    private final ConcordDatabaseProperties settings;
    private @Nullable Watcher watcher;

    FollowerLifeCycle(Follower follower, ListableBeanFactory beans, ConcordDatabaseProperties settings) {
        this.follower = follower;
        this.beans = beans;
        this.settings = settings;
    }

    private static boolean has(String name) {
        return ClassUtils.isPresent(name, FollowerLifeCycle.class.getClassLoader());
    }

    private boolean hasBean(String type) {
        return has(type)
                && beans.getBeanNamesForType(
                                        ClassUtils.resolveClassName(type, FollowerLifeCycle.class.getClassLoader()))
                                .length
                        > 0;
    }

    @Override
    public void afterSingletonsInstantiated() {
        var source = beans.getBeanProvider(DataSource.class).getIfUnique();
        if (source == null) {
            throw new CannotFollowException(
                    "the application has the DataSource beans "
                            + Arrays.toString(beans.getBeanNamesForType(DataSource.class)),
                    "Mark the one with the followed tables as @Primary");
        }
        if (has("jakarta.transaction.TransactionManager")
                && hasBean("org.springframework.transaction.jta.JtaTransactionManager")) {
            throw new CannotFollowException(
                    "a JTA transaction commits without its connection",
                    "Use local transactions, or evict with @CacheEvict");
        }
        var ofJpa = ofJpa();
        follower.sessions = has("org.mybatis.spring.SqlSessionHolder") ? MyBatisSessions.of(beans, ofJpa) : ofJpa;
        watcher = new Watcher(follower.database, follower.lists, source, settings);
        watcher.start();
    }

    private Sessions ofJpa() {
        if (!hasBean("jakarta.persistence.EntityManagerFactory")) {
            return Sessions.NONE;
        }
        if (!has("org.hibernate.Session") || !has("org.springframework.orm.jpa.EntityManagerHolder")) {
            throw new CannotFollowException(
                    "the caches of this JPA provider would answer loads without SQL",
                    "Use Hibernate with spring-orm, or evict with @CacheEvict");
        }
        return HibernateSessions.of(beans, follower);
    }

    @Override
    public void destroy() {
        if (watcher != null) {
            watcher.close();
        }
    }
}
