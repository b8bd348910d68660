package io.concord.benchmarks;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/**
 * Runs {@link LockBenchmark} in turns with Concord, with the lock service of etcd and with Curator's lock on ZooKeeper, if the
 * addresses of their clusters are set.
 */
public final class PeerLockBenchmark {
    private static final long TTL_SECONDS = 30;

    private PeerLockBenchmark() {}

    /** Ignores its arguments, which are for other benchmarks. */
    public static void main(String[] arguments) {
        var stores = new HashMap<String, Supplier<LockBenchmark.Session>>();
        stores.put("Concord", LockBenchmark::connect);
        var etcd = System.getProperty("benchmark.etcd");
        if (etcd != null) {
            stores.put("etcd", () -> new EtcdSession(etcd));
        }
        var zookeeper = System.getProperty("benchmark.zookeeper");
        if (zookeeper != null) {
            stores.put("ZooKeeper", () -> new ZooKeeperSession(zookeeper));
        }
        LockBenchmark.run(stores);
    }

    /** All locks of a client end with one lease, as those of Concord do. */
    private static final class EtcdSession implements LockBenchmark.Session {
        private final Client client;
        private final long lease;

        EtcdSession(String endpoints) {
            client = Client.builder().endpoints(endpoints.split(",")).build();
            lease = client.getLeaseClient().grant(TTL_SECONDS).join().getID();
            client.getLeaseClient().keepAlive(lease, new Ignored());
        }

        @Override
        public void lockAndUnlock(String name) {
            var locks = client.getLockClient();
            var held = locks.lock(ByteSequence.from(name, StandardCharsets.UTF_8), lease);
            locks.unlock(held.join().getKey()).join();
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Receives the renewals of a lease. */
    private static final class Ignored implements StreamObserver<LeaseKeepAliveResponse> {
        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            // The lease is alive.
        }

        @Override
        public void onError(Throwable failure) {
            // The client is closed, or the lease is lost, and then the next lock fails.
        }

        @Override
        public void onCompleted() {
            // The client is closed.
        }
    }

    private static final class ZooKeeperSession implements LockBenchmark.Session {
        private final CuratorFramework client;
        private final Map<String, InterProcessMutex> locks = new ConcurrentHashMap<>();

        ZooKeeperSession(String addresses) {
            client = CuratorFrameworkFactory.newClient(addresses, new ExponentialBackoffRetry(100, 5));
            client.start();
        }

        // Justification: the methods of Curator throw Exception.
        @Override
        @SuppressWarnings("IllegalCatch")
        public void lockAndUnlock(String name) {
            var lock = locks.computeIfAbsent(name, added -> new InterProcessMutex(client, "/" + added));
            try {
                lock.acquire();
                lock.release();
            } catch (Exception e) {
                throw new IllegalStateException("the lock " + name + " failed", e);
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
