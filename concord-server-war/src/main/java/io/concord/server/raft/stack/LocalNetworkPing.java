package io.concord.server.raft.stack;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.MPING;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TpHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.ExpiryCache;
import org.jgroups.util.NameCache;
import org.jgroups.util.Responses;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/**
 * Finds members by multicast on the network of the transport's address. A datagram has only a port and the name of the cluster.
 * Its receiver connects to that port of the sender, and the discovery itself runs over the transport's TLS.
 *
 * <p>{@link MPING} is not safe on a network: it passes every datagram up the stack as a message, and believes the addresses in it.
 */
public final class LocalNetworkPing extends Discovery {
    private static final System.Logger LOG = System.getLogger(LocalNetworkPing.class.getName());

    /** Not the group for loopback, whose MPING would take these datagrams for messages. */
    private static final String IPV4_GROUP = "239.255.78.1";

    private static final String IPV6_GROUP = "ff15::7801";
    private static final int GROUP_PORT = 7801;
    private static final int DATAGRAM_BYTES_MAX = 128;
    private static final long RETRY_MILLIS = 5_000;

    /** The addresses that have lately refused a connection, or shown no valid certificate. */
    private final ExpiryCache<IpAddress> failed = new ExpiryCache<>(RETRY_MILLIS);

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private volatile @Nullable MulticastSocket receiver;

    /** Called by JGroups when it reads the stack. */
    public LocalNetworkPing() {
        id = ClassConfigurator.getProtocolId(MPING.class);
    }

    @Override
    public boolean isDynamic() {
        return true;
    }

    @Override
    public void start() throws Exception {
        super.start();
        // A socket that is bound to the group gets no unicast from other networks.
        var socket = new MulticastSocket(Util.checkForWindows() ? new InetSocketAddress(GROUP_PORT) : group());
        receiver = socket;
        socket.joinGroup(group(), NetworkInterface.getByInetAddress(transport.getBindAddress()));
        getThreadFactory()
                .newThread(() -> listen(socket), "multicast-discovery")
                .start();
    }

    @Override
    public void stop() {
        Util.close(receiver);
        super.stop();
    }

    @Override
    protected void findMembers(List<Address> members, boolean isInitial, Responses responses) {
        if (!(transport.localPhysicalAddress() instanceof IpAddress own)) {
            return;
        }
        try (var socket = new MulticastSocket(new InetSocketAddress(own.getIpAddress(), 0))) {
            socket.setNetworkInterface(NetworkInterface.getByInetAddress(own.getIpAddress()));
            socket.setTimeToLive(1);
            var bytes = announcement(own.getPort());
            socket.send(new DatagramPacket(bytes, bytes.length, group()));
            isFailing.set(false);
        } catch (IOException e) {
            LOG.log(
                    isFailing.getAndSet(true) ? Level.DEBUG : Level.WARNING,
                    "this node cannot search for members by multicast from " + own + ": " + e.getMessage()
                            + ". Check its network and its firewall");
        }
    }

    private InetSocketAddress group() {
        return new InetSocketAddress(
                transport.getBindAddress() instanceof Inet4Address ? IPV4_GROUP : IPV6_GROUP, GROUP_PORT);
    }

    /** Returns the datagram: the port as u16, and a text with the name of the cluster. */
    private byte[] announcement(int port) {
        var text = ("concord " + cluster_name).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Character.BYTES + text.length)
                .putChar((char) port)
                .put(text)
                .array();
    }

    private void listen(MulticastSocket socket) {
        var bytes = new byte[DATAGRAM_BYTES_MAX];
        while (!socket.isClosed()) {
            try {
                var packet = new DatagramPacket(bytes, bytes.length);
                socket.receive(packet);
                int port = ByteBuffer.wrap(bytes).getChar();
                if (Arrays.equals(Arrays.copyOf(bytes, packet.getLength()), announcement(port))) {
                    greet(new IpAddress(packet.getAddress(), port));
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "no datagram was received", e);
            }
        }
    }

    /** Sends on this thread, because the bundler would keep a thread and a buffer for the address of each stranger. */
    private void greet(IpAddress sender) {
        var own = transport.localPhysicalAddress();
        failed.removeExpiredElements();
        if (own == null || sender.equals(own) || failed.contains(sender)) {
            return;
        }
        try {
            var self = new PingData(local_addr, is_server, NameCache.get(local_addr), own).coord(is_coord);
            var request = new BytesMessage(sender)
                    .setArray(marshal(self))
                    .setSrc(local_addr)
                    .setFlag(Message.Flag.OOB)
                    .putHeader(id, new PingHeader(PingHeader.GET_MBRS_REQ).clusterName(cluster_name))
                    .putHeader(transport.getId(), new TpHeader(cluster_name));
            var out = new ByteArrayDataOutputStream(request.size());
            Util.writeMessage(request, out, false);
            transport.sendUnicast(sender, out.buffer(), 0, out.position());
        } catch (Exception e) {
            failed.addIfAbsentOrExpired(sender);
            LOG.log(Level.DEBUG, "the node at " + sender + " is unreachable, or is no member", e);
        }
    }
}
