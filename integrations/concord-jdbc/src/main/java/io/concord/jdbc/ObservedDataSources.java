package io.concord.jdbc;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ClassUtils;

/**
 * Lets the {@link Follower} see the connections of every {@code DataSource} bean. A bean keeps its class where it can, so that its
 * injection, its metrics and {@code unwrap} keep working.
 */
final class ObservedDataSources implements BeanPostProcessor, BeanClassLoaderAware, PriorityOrdered {
    private static final System.Logger LOG = System.getLogger(ObservedDataSources.class.getName());

    /** Set while Concord borrows a connection for itself. It becomes true if that has passed a proxy. */
    private static final ThreadLocal<@Nullable Boolean> BYPASSED = new ThreadLocal<>();

    /** These methods of HikariCP, DBCP2 and Druid recognize only the pool's own connections. */
    private static final Set<String> REMOVALS = Set.of("evictConnection", "invalidateConnection", "discardConnection");

    final Follower follower;
    final Replicas replicas;
    final LateCommits lateCommits;

    /** The warnings that the connections have logged so far. */
    final Set<String> logged = ConcurrentHashMap.newKeySet();

    private @Nullable ClassLoader loader;

    /** Marks the proxies. */
    public interface Observed {}

    ObservedDataSources(Follower follower) {
        this.follower = follower;
        this.replicas = new Replicas(follower.database);
        this.lateCommits = new LateCommits(follower.lists);
    }

    /** @throws CannotFollowException if the application's connections of this source are not observed */
    static Connection unobserved(DataSource source) throws SQLException {
        BYPASSED.set(false);
        Connection connection = null;
        try {
            connection = source.getConnection();
            // A lazy connection borrows its target only now.
            connection.getMetaData();
            if (!Boolean.TRUE.equals(BYPASSED.get())) {
                throw new CannotFollowException(
                        "its DataSource was created before Concord could wrap it",
                        "Declare it in this context, and let no BeanPostProcessor depend on it");
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        } finally {
            BYPASSED.remove();
        }
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void setBeanClassLoader(ClassLoader ofBeans) {
        loader = ofBeans;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Migrations.replaceSource(bean, this::observed);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof DataSource source ? observed(source) : bean;
    }

    /** The wrapper of an observed source gets a proxy, too, because it can have further targets. */
    DataSource observed(DataSource source) {
        if (source instanceof Observed || (isObserved(source) && !keepsClass(source.getClass()))) {
            return source;
        }
        // Transaction managers commit on the target of this wrapper.
        if (source instanceof TransactionAwareDataSourceProxy wrapper && wrapper.getTargetDataSource() != null) {
            wrapper.setTargetDataSource(observed(wrapper.getTargetDataSource()));
            return wrapper;
        }
        var proxy = new ProxyFactory(source);
        proxy.setProxyTargetClass(keepsClass(source.getClass()));
        if (!proxy.isProxyTargetClass()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Inject the " + source.getClass().getName()
                            + " as a DataSource: Concord's proxy cannot have its class."
                            + " Writes through the result of its unwrap count as outside changes");
        }
        proxy.addInterface(Observed.class);
        proxy.addAdvice((MethodInterceptor) this::intercept);
        return (DataSource) proxy.getProxy(loader);
    }

    private @Nullable Object intercept(MethodInvocation call) throws Throwable {
        var name = call.getMethod().getName();
        var arguments = call.getArguments();
        if (REMOVALS.contains(name) && arguments.length > 0 && arguments[0] instanceof Connection connection) {
            arguments[0] = JdbcProxy.targetOf(connection);
        }
        var result = call.proceed();
        if (result instanceof Map<?, ?> targets && name.equals("getResolvedDataSources")) {
            var all = new LinkedHashMap<Object, DataSource>();
            targets.forEach((key, target) -> all.put(key, observedTarget((DataSource) target)));
            return Collections.unmodifiableMap(all);
        }
        if (result instanceof DataSource target && name.equals("getResolvedDefaultDataSource")) {
            return observedTarget(target);
        }
        return result instanceof Connection connection ? observed(connection) : result;
    }

    /** The application may cast the target of a router. */
    private DataSource observedTarget(DataSource target) {
        return keepsClass(target.getClass()) ? observed(target) : target;
    }

    static boolean isObserved(@Nullable DataSource source) {
        return source instanceof Observed
                || (source instanceof DelegatingDataSource wrapper && isObserved(wrapper.getTargetDataSource()));
    }

    /** The proxy of a connection does not have the pool's own class, which Druid declares. */
    private boolean keepsClass(Class<?> type) {
        var borrow = ClassUtils.getMethod(type, "getConnection");
        boolean isAccessible = Modifier.isPublic(type.getModifiers()) || Objects.equals(type.getClassLoader(), loader);
        return isAccessible
                && Stream.of(type.getDeclaredConstructors()).anyMatch(each -> !Modifier.isPrivate(each.getModifiers()))
                && !Modifier.isFinal(type.getModifiers() | borrow.getModifiers())
                && borrow.getReturnType() == Connection.class;
    }

    private Connection observed(Connection connection) {
        if (BYPASSED.get() != null) {
            BYPASSED.set(true);
            return connection;
        }
        return JdbcProxy.isProxy(connection)
                ? connection
                : JdbcProxy.of(connection, new ObservedConnection(this, connection));
    }
}
