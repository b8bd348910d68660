package io.concord.server.raft.stack;

import io.concord.server.certificates.ClusterTls;
import io.concord.server.config.HostPort;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.ConcordRaft;
import io.concord.server.raft.NodeStartException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TP;
import org.jgroups.stack.ProtocolStack;

/**
 * Builds the JGroups channel to the other members from the stack file and the node's certificates, and joins them. Refuses a
 * stack that is not safe.
 */
public final class ClusterChannel {
    private static final System.Logger LOG = System.getLogger(ClusterChannel.class.getName());
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long RETRY_MILLIS = 500;

    private ClusterChannel() {}

    /**
     * Opens a channel and returns the consensus protocol in its stack.
     *
     * @throws NodeStartException as {@link #open}, and if the stack has no such protocol
     */
    public static ConcordRaft openWithConsensus(NodeConfig config) {
        var channel = open(config);
        ConcordRaft protocol = channel.getProtocolStack().findProtocol(ConcordRaft.class);
        if (protocol == null) {
            channel.close();
            throw new NodeStartException(unusable(config) + "it has no " + ConcordRaft.class.getName()
                    + "; add this protocol as the last element");
        }
        return protocol;
    }

    /**
     * Opens the node's port and joins the members that can be reached. After a quick restart they may not have noticed that the
     * old process is gone and reject the new one as a duplicate; this method retries until they accept it.
     *
     * @throws NodeStartException if the channel cannot connect, or is still rejected after a minute because another process has
     *     the node's id
     */
    public static void connect(JChannel channel, NodeConfig config) {
        try {
            connect(channel, config.clusterName());
        } catch (Exception e) {
            throw new NodeStartException(
                    "node " + config.nodeId() + " cannot join cluster " + config.clusterName() + " with its port "
                            + config.address() + ": " + rootMessage(e) + ". The port must be free",
                    e,
                    true);
        }
    }

    /**
     * Returns a channel that has not opened a port yet.
     *
     * @throws NodeStartException if JGroups cannot build the stack, if the stack is not safe, naming every problem, or if it does
     *     not listen at the configured address
     */
    static JChannel open(NodeConfig config) {
        try {
            return build(config);
        } catch (NodeStartException e) {
            throw e;
        } catch (Exception e) {
            var root = root(e);
            // An address of this machine, or the name of another one, may not be known yet when the machine starts.
            throw new NodeStartException(
                    unusable(config) + rootMessage(e),
                    e,
                    root instanceof SocketException || root instanceof UnknownHostException);
        }
    }

    private static JChannel build(NodeConfig config) throws Exception {
        var file = new StackFile(config);
        try (var stack = file.open()) {
            var channel = channel(stack, file, config).name(config.nodeId());
            try {
                // First, because the other check would blame the configuration for an address that JGroups has chosen.
                setAddresses(channel.getProtocolStack().getTransport(), file, config);
                secure(channel.getProtocolStack(), config);
                UniqueIds.install(channel.getProtocolStack());
                return channel;
            } catch (NodeStartException e) {
                channel.close();
                throw e;
            }
        }
    }

    private static JChannel channel(InputStream stack, StackFile file, NodeConfig config) throws Exception {
        try {
            return ProtocolLog.channel(stack);
        } catch (Exception e) {
            if (root(e) instanceof BindException
                    && file.listensAsConfigured()
                    && !file.listensEverywhere()
                    && NetworkInterface.getByInetAddress(resolve(config.address())) == null) {
                // Temporary, because a machine that is starting may not have its address yet.
                throw new NodeStartException(
                        "this node cannot listen for its peers at " + config.address()
                                + ", because this machine does not have that address. If the address has changed, correct the entry of "
                                + config.nodeId()
                                + " in concord.cluster.members (CONCORD_CLUSTER_MEMBERS), or concord.cluster.host (CONCORD_CLUSTER_HOST) if that is set",
                        e,
                        true);
            }
            throw e;
        }
    }

    /** Sets the advertised address here and not in the stack file, so that an operator's own stack gets it as well. */
    private static void setAddresses(TP transport, StackFile file, NodeConfig config) throws IOException {
        if (file.listensAsConfigured()) {
            if (file.listensEverywhere()) {
                transport.setBindAddress(resolve(config.address()));
            }
            requireAddress(transport.getBindAddress(), config.address());
        }
        var advertised = config.self().advertised();
        if (advertised.isPresent()) {
            var host = resolve(advertised.get());
            int port = advertised.get().port();
            transport.setExternalAddr(host).setExternalPort(port);
            LOG.log(Level.INFO, "node {0} advertises {1} to its peers", config.nodeId(), HostPort.of(host, port));
        }
    }

    private static InetAddress resolve(HostPort address) throws UnknownHostException {
        return InetAddress.getAllByName(address.bareHost())[0];
    }

    /**
     * Checks that the channel uses the configured address. JGroups takes another address of the machine if Java cannot use that
     * one.
     */
    static void requireAddress(InetAddress bound, HostPort configured) {
        try {
            if (!List.of(InetAddress.getAllByName(configured.bareHost())).contains(bound)) {
                throw new NodeStartException(
                        "this node cannot listen for its peers at " + configured + "; JGroups chose"
                                + " the address " + bound.getHostAddress()
                                + ". Configure an address of this machine. For an IPv6 address, start"
                                + " Java without -Djava.net.preferIPv4Stack=true",
                        null,
                        true);
            }
        } catch (UnknownHostException e) {
            // The host is a keyword of JGroups, such as SITE_LOCAL, which JGroups has resolved.
        }
    }

    /**
     * Adds TLS and {@link WatchedDns} to a stack and checks that it is safe.
     *
     * @throws NodeStartException naming everything in the stack that is not safe
     */
    static void secure(ProtocolStack stack, NodeConfig config) {
        config.tls().ifPresent(certificates -> encrypt(stack.getTransport(), certificates));
        WatchedDns.watch(stack, config.tls().isPresent());
        StackSafety.require(stack, config);
    }

    private static void connect(JChannel channel, String cluster) throws Exception {
        var end = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            try {
                channel.connect(cluster);
                return;
            } catch (SecurityException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                LOG.log(
                        Level.INFO,
                        "the other members have not noticed yet that this node was restarted; trying again: "
                                + e.getMessage());
                pause();
            }
        }
    }

    private static void pause() throws InterruptedException {
        if (new CountDownLatch(1).await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("this latch is never counted down");
        }
    }

    private static String unusable(NodeConfig config) {
        return "the JGroups stack " + config.raft().stack() + " cannot be used: ";
    }

    /** Returns the first cause of a failure. JGroups wraps its exceptions. */
    private static Throwable root(Throwable failure) {
        var root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String rootMessage(Throwable failure) {
        var root = root(failure);
        return root instanceof IOException || root.getMessage() != null
                ? String.valueOf(root.getMessage())
                : root.toString();
    }

    /**
     * Configures TLS here and not in the stack file, so that the file needs no passwords and an operator's own stack gets TLS as
     * well.
     */
    private static void encrypt(TP transport, ClusterTls certificates) {
        if (transport instanceof TCP tcp) {
            tcp.tls(new BoundedTls(certificates));
        }
    }
}
