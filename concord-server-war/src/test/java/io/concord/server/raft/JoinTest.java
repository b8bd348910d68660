package io.concord.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.raft.blocks.CounterService;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which processes the members accept into their view. */
@Tag("long")
class JoinTest {
    private final AtomicBoolean isAnswerLost = new AtomicBoolean();

    @TempDir
    Path directory;

    @Test
    void a_member_that_misses_the_answer_joins_with_its_second_request() throws Exception {
        try (var channels = new Channels<>(directory, this::losingFirstAnswer)) {
            assertThat(channels.followers()).hasSize(2);
            assertThat(isAnswerLost).isTrue();
        }
    }

    @Test
    void a_second_process_with_the_id_of_a_member_is_rejected() throws Exception {
        try (var channels = new Channels<>(directory, this::callingFourthN2)) {
            channels.leader();

            assertThatThrownBy(() -> channels.start("n4")).hasMessageContaining("duplicate members");
        }
    }

    private CounterService losingFirstAnswer(JChannel channel) {
        GMS membership = channel.getProtocolStack().findProtocol(GMS.class);
        var filter = new Protocol() {
            @Override
            public @Nullable Object down(Message message) {
                GMS.GmsHeader header = message.getHeader(membership.getId());
                boolean isAnswer = header != null && header.getType() == GMS.GmsHeader.JOIN_RSP;
                return isAnswer && !isAnswerLost.getAndSet(true) ? null : down_prot.down(message);
            }
        };
        channel.getProtocolStack().insertProtocolInStack(filter, membership, ProtocolStack.Position.BELOW);
        return new CounterService(channel);
    }

    private CounterService callingFourthN2(JChannel channel) {
        if (channel.name().equals("n4")) {
            ConcordRaft raft = channel.getProtocolStack().findProtocol(ConcordRaft.class);
            raft.raftId("n2").logDir(directory.resolve("other").toString());
        }
        return new CounterService(channel);
    }
}
