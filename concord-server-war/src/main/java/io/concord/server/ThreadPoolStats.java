package io.concord.server;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executor;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The MBean from which Open Liberty reads the gauges {@code threadpool_size} and {@code threadpool_activeThreads}. Open Liberty
 * registers its own only if it has its Java agent.
 */
record ThreadPoolStats(Executor pool) implements ThreadPoolStatsMXBean {
    private static final System.Logger LOG = System.getLogger(ThreadPoolStats.class.getName());

    /** Registers the MBean for the life of the process, unless the agent runs. */
    static void register(LibertyConfiguration liberty) {
        if (System.getenv().getOrDefault("WLP_SKIP_BOOTSTRAP_AGENT", "").isEmpty()) {
            return;
        }
        try {
            var stats = new ThreadPoolStats(liberty.executor());
            var name = new ObjectName("WebSphere:type=ThreadPoolStats,name=" + stats.getPoolName());
            var beans = ManagementFactory.getPlatformMBeanServer();
            if (!beans.isRegistered(name)) {
                beans.registerMBean(stats, name);
            }
        } catch (ReflectiveOperationException | JMException e) {
            LOG.log(Level.WARNING, "the metrics of the thread pool are missing: {0}", e.toString());
        }
    }

    @Override
    public String getPoolName() throws ReflectiveOperationException {
        return (String) read("getPoolName");
    }

    @Override
    public int getPoolSize() throws ReflectiveOperationException {
        return (int) read("getPoolSize");
    }

    @Override
    public int getActiveThreads() throws ReflectiveOperationException {
        return (int) read("getActiveCount");
    }

    private Object read(String getter) throws ReflectiveOperationException {
        return pool.getClass().getMethod(getter).invoke(pool);
    }
}
