package io.concord.server;

/** The attributes that Open Liberty expects of a thread pool. JMX accepts only public interfaces. */
public interface ThreadPoolStatsMXBean {
    String getPoolName() throws ReflectiveOperationException;

    int getPoolSize() throws ReflectiveOperationException;

    int getActiveThreads() throws ReflectiveOperationException;
}
