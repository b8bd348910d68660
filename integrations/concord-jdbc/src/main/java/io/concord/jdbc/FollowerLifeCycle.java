package io.concord.jdbc;

import io.concord.spring.ConcordCacheManagerBuilder;
import java.util.Arrays;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.ClassUtils;

/** Starts to follow the database once the context has its beans, and refuses the combinations in which results could get old. */
final class FollowerLifeCycle implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {

    private final ObservedDataSources sources;
    private final Follower follower;
    private final ListableBeanFactory beans;
    private final ConcordDatabaseProperties settings;
    private @Nullable Watcher watcher;
    private volatile @Nullable Connections connections;

    FollowerLifeCycle(ObservedDataSources sources, ListableBeanFactory beans, ConcordDatabaseProperties settings) {
        this.sources = sources;
        this.follower = sources.follower;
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
        // Invalid settings of the client must fail the start, and not the first write.
        follower.database.changes();
        var source = RoutedPrimary.of(followedSource(), sources);
        // An instance without the starter's caches only evicts.
        if (hasBean(ConcordCacheManagerBuilder.class.getName())) {
            var ofJpa = ofJpa();
            follower.sessions = has("org.mybatis.spring.SqlSessionHolder") ? MyBatisSessions.of(beans, ofJpa) : ofJpa;
            sources.replicas.positions.start(source, settings.pause(), this::isRunning);
        }
        connections = new Connections(source);
        watcher = new Watcher(follower.database, follower.lists, connections, settings);
        watcher.start();
    }

    private DataSource followedSource() {
        var source = beans.getBeanProvider(DataSource.class).getIfUnique();
        if (source == null) {
            throw new CannotFollowException(
                    "the application has the DataSource beans "
                            + Arrays.toString(beans.getBeanNamesForType(DataSource.class)),
                    "Mark the one with the followed tables as @Primary");
        }
        if (Pool.innermost(source) instanceof SingleConnectionDataSource) {
            throw new CannotFollowException(
                    "a SingleConnectionDataSource would run Concord's statements in the application's transactions",
                    "Use a pool, which may have one connection");
        }
        if (has("jakarta.transaction.TransactionManager")
                && hasBean("org.springframework.transaction.jta.JtaTransactionManager")) {
            throw new CannotFollowException(
                    "a JTA transaction commits without its connection",
                    "Use local transactions, or evict with @CacheEvict");
        }
        return source;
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
    public void start() {
        if (connections != null) {
            connections.resume();
        }
    }

    /** An open socket would prevent a checkpoint. */
    @Override
    public void stop() {
        if (connections != null) {
            connections.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return connections != null && !connections.isStopped();
    }

    /** Stops after the web server and the listeners, and before Spring Boot suspends the pool in phase 0. */
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    public void destroy() {
        sources.replicas.positions.close();
        sources.lateCommits.close();
        if (watcher != null) {
            watcher.close();
        }
    }
}
