package io.concord.jdbc;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.ConnectionInfo;
import net.ttddyy.dsproxy.proxy.ProxyConfig;
import org.aopalliance.intercept.MethodInterceptor;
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

    final Follower follower;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private @Nullable ClassLoader loader;

    /** Marks the proxies. */
    public interface Observed {}

    ObservedDataSources(Follower follower) {
        this.follower = follower;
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
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof DataSource source ? observed(source) : bean;
    }

    private DataSource observed(DataSource source) {
        if (isObserved(source)) {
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
        proxy.addAdvice((MethodInterceptor) call -> {
            var result = call.proceed();
            return result instanceof Connection connection ? observed(connection) : result;
        });
        return (DataSource) proxy.getProxy(loader);
    }

    private static boolean isObserved(@Nullable DataSource source) {
        return source instanceof Observed
                || (source instanceof DelegatingDataSource wrapper && isObserved(wrapper.getTargetDataSource()));
    }

    /** The proxy of a connection does not have the pool's own class, which Druid declares. */
    private static boolean keepsClass(Class<?> type) {
        var borrow = ClassUtils.getMethod(type, "getConnection");
        return Modifier.isPublic(type.getModifiers())
                && !Modifier.isFinal(type.getModifiers() | borrow.getModifiers())
                && borrow.getReturnType() == Connection.class;
    }

    private Connection observed(Connection connection) {
        if (BYPASSED.get() != null) {
            BYPASSED.set(true);
            return connection;
        }
        var observer = new ObservedConnection(follower, connection, logged);
        var config = ProxyConfig.Builder.create()
                .queryListener(observer)
                .methodListener(observer)
                .build();
        return config.getJdbcProxyFactory().createConnection(connection, new ConnectionInfo(), config);
    }
}
