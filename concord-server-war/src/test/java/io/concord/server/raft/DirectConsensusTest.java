package io.concord.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.protocols.FRAG4;
import org.jgroups.util.Tuple;
import org.junit.jupiter.api.Test;

/** The threads on which {@link MemberTcp} delivers messages. */
class DirectConsensusTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int BLOCKING = 1;

    /** Long messages are fragmented, and short ones travel alone or in batches. */
    @Test
    void consensus_messages_arrive_in_order_while_another_message_blocks_its_thread() throws Exception {
        var ports = TestNodes.ports(2);
        var lengths = IntStream.range(0, 200)
                .mapToObj(i -> i % 10 == 1 ? 5_000 + i : 10 + i)
                .toList();
        List<Integer> received = new CopyOnWriteArrayList<>();
        var released = new CompletableFuture<Void>();
        try (var sender = channel(ports.get(0));
                var receiver = channel(ports.get(1))) {
            receiver.setReceiver(new Receiver() {
                @Override
                public void receive(Message message) {
                    if (message.getLength() == BLOCKING) {
                        released.join();
                    } else {
                        received.add(message.getLength());
                    }
                }
            });
            var physical = receiver.getProtocolStack().getTransport().localPhysicalAddress();
            sender.down(new Event(Event.ADD_PHYSICAL_ADDRESS, new Tuple<>(receiver.address(), physical)));

            sender.send(new BytesMessage(receiver.address(), new byte[BLOCKING]));
            for (int length : lengths) {
                sender.send(new BytesMessage(receiver.address(), new byte[length])
                        .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
            }

            await().atMost(TIMEOUT).until(() -> received.size() == lengths.size());
            assertThat(received).isEqualTo(lengths);
        } finally {
            released.complete(null);
        }
    }

    private static JChannel channel(int port) throws Exception {
        var transport = new MemberTcp();
        transport.setBindAddress(InetAddress.getLoopbackAddress()).setBindPort(port);
        transport.setBundlerType(MemberBundler.class.getName());
        return new JChannel(transport, new FRAG4().setFragSize(1_000)).connect("direct-consensus-test");
    }
}
