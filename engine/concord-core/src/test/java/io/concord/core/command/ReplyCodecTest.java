package io.concord.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.Corruption;
import io.concord.core.Golden;
import io.concord.core.format.FormatException;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Reply;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ReplyCodecTest {

    @TestFactory
    Stream<DynamicTest> every_outcome_matches_its_golden_file() {
        return SampleReplies.all().entrySet().stream()
                .map(sample -> DynamicTest.dynamicTest(sample.getKey(), () -> {
                    var golden = new Golden(sample.getKey());

                    golden.compare(ReplyCodec.encode(sample.getValue()));

                    assertThat(ReplyCodec.decode(golden.bytes())).isEqualTo(sample.getValue());
                }));
    }

    @TestFactory
    Stream<DynamicTest> a_cut_reply_is_refused_and_one_with_a_flipped_bit_is_refused_or_valid() {
        return eachGolden(whole -> {
            Corruption.cutEverywhere(
                    whole,
                    cut -> assertThatThrownBy(() -> ReplyCodec.decode(cut)).isInstanceOf(FormatException.class));
            Corruption.flipEveryBit(whole, ReplyCodecTest::refuseOrDecode);
        });
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> a_reply_with_a_changed_byte_is_refused_or_decoded_as_another_valid_reply() {
        return eachGolden(whole -> Corruption.damageEveryByte(whole, ReplyCodecTest::refuseOrDecode));
    }

    private static Stream<DynamicTest> eachGolden(Consumer<byte[]> check) {
        return SampleReplies.all().keySet().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> check.accept(new Golden(name).bytes())));
    }

    private static void refuseOrDecode(byte[] damaged) {
        Reply decoded;
        try {
            decoded = ReplyCodec.decode(damaged);
        } catch (FormatException e) {
            return;
        }
        assertThat(ReplyCodec.encode(decoded)).isEqualTo(damaged);
    }

    @Test
    void a_newer_version_is_refused_with_advice_to_upgrade() {
        assertThatThrownBy(() -> ReplyCodec.decode(new byte[] {3, 3}))
                .isInstanceOf(FormatException.class)
                .hasMessage("reply has format version 3; this node reads 2: upgrade it");
    }

    @Test
    void an_older_version_is_refused_as_such() {
        assertThatThrownBy(() -> ReplyCodec.decode(new byte[] {1, 3}))
                .isInstanceOf(FormatException.class)
                .hasMessageEndingWith("it was written by an older release whose format is no longer supported");
    }

    /** Without this limit, a few bytes could cause endless recursion. */
    @Test
    void outcomes_that_are_nested_too_deeply_are_refused() {
        var deepest = new DataOutcome.Executed(1, true, List.of());
        var executed = new DataOutcome.Executed(1, true, List.of(deepest));
        var batched = new Batched(1, List.of(new Reply(new Batched(1, List.of()), false)));

        assertThatThrownBy(() -> ReplyCodec.decode(ReplyCodec.encode(new Reply(executed, false))))
                .isInstanceOf(FormatException.class)
                .hasMessage("outcome has the type tag 8 nested too deeply in another outcome");
        assertThatThrownBy(() -> ReplyCodec.decode(ReplyCodec.encode(new Reply(batched, false))))
                .isInstanceOf(FormatException.class)
                .hasMessage("outcome has the type tag 14 nested too deeply in another outcome");
    }

    @Test
    void an_unknown_tag_is_refused() {
        assertThatThrownBy(() -> ReplyCodec.decode(new byte[] {2, 99}))
                .isInstanceOf(FormatException.class)
                .hasMessage("outcome has the unknown type tag 99");
    }
}
