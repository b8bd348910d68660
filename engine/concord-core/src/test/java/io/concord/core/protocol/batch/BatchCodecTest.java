package io.concord.core.protocol.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.Corruption;
import io.concord.core.Golden;
import io.concord.core.format.FormatException;
import io.concord.core.model.Expiry;
import io.concord.core.model.InvalidValueException;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class BatchCodecTest {
    private static final BatchRequest GET = request(BatchSamples.GET);
    private static final byte[] GET_BYTES = BatchCodec.encode(GET);

    @TestFactory
    Stream<DynamicTest> every_operation_matches_its_golden_file() {
        return each(BatchSamples.operations(), (name, operation) -> {
            var golden = new Golden("batch-request-v1-" + name);

            golden.compare(BatchCodec.encode(request(operation)));

            assertThat(BatchCodec.decodeRequest(golden.bytes())).isEqualTo(request(operation));
        });
    }

    @TestFactory
    Stream<DynamicTest> every_outcome_matches_its_golden_file() {
        return each(BatchSamples.replies(), (name, reply) -> {
            var golden = new Golden("batch-response-v1-" + name);

            golden.compare(BatchCodec.encode(response(reply)));

            assertThat(BatchCodec.decodeResponse(golden.bytes())).isEqualTo(response(reply));
        });
    }

    @TestFactory
    Stream<DynamicTest> a_cut_request_is_refused_and_one_with_a_flipped_bit_is_refused_or_valid() {
        return each(BatchSamples.operations(), (name, operation) -> {
            byte[] whole = BatchCodec.encode(request(operation));

            Corruption.cutEverywhere(whole, refused(BatchCodec::decodeRequest));
            Corruption.flipEveryBit(whole, BatchCodecTest::refuseOrDecodeRequest);
        });
    }

    @TestFactory
    Stream<DynamicTest> a_cut_response_is_refused_and_one_with_a_flipped_bit_is_refused_or_valid() {
        return each(BatchSamples.replies(), (name, reply) -> {
            byte[] whole = BatchCodec.encode(response(reply));

            Corruption.cutEverywhere(whole, refused(BatchCodec::decodeResponse));
            Corruption.flipEveryBit(whole, BatchCodecTest::refuseOrDecodeResponse);
        });
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> a_request_with_a_changed_byte_is_refused_or_decoded_as_another_valid_request() {
        return each(
                BatchSamples.operations(),
                (name, operation) -> Corruption.damageEveryByte(
                        BatchCodec.encode(request(operation)), BatchCodecTest::refuseOrDecodeRequest));
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> a_response_with_a_changed_byte_is_refused_or_decoded_as_another_valid_response() {
        return each(
                BatchSamples.replies(),
                (name, reply) -> Corruption.damageEveryByte(
                        BatchCodec.encode(response(reply)), BatchCodecTest::refuseOrDecodeResponse));
    }

    @Test
    void one_request_can_have_all_operations_and_one_response_all_outcomes() {
        var request = new BatchRequest(List.copyOf(BatchSamples.operations().values()));
        var response = new BatchResponse(
                BatchSamples.TIME_MILLIS, List.copyOf(BatchSamples.replies().values()), 0);

        assertThat(BatchCodec.decodeRequest(BatchCodec.encode(request))).isEqualTo(request);
        assertThat(BatchCodec.decodeResponse(BatchCodec.encode(response))).isEqualTo(response);
    }

    @Test
    void an_empty_request_is_valid() {
        assertThat(BatchCodec.decodeRequest(new byte[] {1, 1, 0, 0})).isEqualTo(new BatchRequest(List.of()));
    }

    @Test
    void a_newer_version_is_refused_with_advice_to_upgrade() {
        byte[] newer = GET_BYTES.clone();
        newer[0] = 9;

        assertThatThrownBy(() -> BatchCodec.decodeRequest(newer))
                .isInstanceOf(FormatException.class)
                .hasMessage("batch request has format version 9; this node reads 1: upgrade it");
    }

    @Test
    void a_request_is_refused_as_a_response() {
        assertThatThrownBy(() -> BatchCodec.decodeResponse(GET_BYTES))
                .isInstanceOf(FormatException.class)
                .hasMessage("batch response has the unknown type tag 1");
    }

    @Test
    void an_unknown_operation_is_refused() {
        byte[] unknown = GET_BYTES.clone();
        unknown[4] = 77;

        assertThatThrownBy(() -> BatchCodec.decodeRequest(unknown))
                .isInstanceOf(FormatException.class)
                .hasMessage("batch operation has the unknown type tag 77");
    }

    @Test
    void bytes_after_the_last_operation_are_refused() {
        byte[] longer = Arrays.copyOf(GET_BYTES, GET_BYTES.length + 2);

        assertThatThrownBy(() -> BatchCodec.decodeRequest(longer))
                .isInstanceOf(FormatException.class)
                .hasMessage("batch request has 2 bytes after its end");
    }

    @Test
    void more_operations_than_the_limit_are_refused_before_they_are_read() {
        assertThatThrownBy(() -> BatchCodec.decodeRequest(new byte[] {1, 1, 0x10, 0x01}))
                .isInstanceOf(FormatException.class)
                .hasMessage("batch has 4097 operations; the limit is 4096");
    }

    @Test
    void a_request_with_the_maximum_number_of_operations_is_decoded() {
        var full = new BatchRequest(Collections.nCopies(BatchRequest.OPERATIONS_MAX, BatchSamples.GET));

        assertThat(BatchCodec.decodeRequest(BatchCodec.encode(full))).isEqualTo(full);
    }

    @Test
    void an_invalid_value_causes_a_format_exception() {
        var empty = new byte[] {1, 1, 0, 1, 1, 0, 0, 0, 1, 'a', 0};

        assertThatThrownBy(() -> BatchCodec.decodeRequest(empty))
                .isInstanceOf(FormatException.class)
                .hasMessageStartingWith("batch request holds an invalid value: namespace is empty");
    }

    @Test
    void a_kept_expiry_within_a_kept_expiry_is_refused() {
        byte[] keep = BatchCodec.encode(
                request(BatchSamples.write(new DataOperation.GetAndTouch(BatchSamples.ALICE, Expiry.kept()))));
        byte[] endless = Arrays.copyOf(keep, 1 << 20);
        Arrays.fill(endless, keep.length - 1, endless.length, (byte) 2);

        assertThatThrownBy(() -> BatchCodec.decodeRequest(endless))
                .isInstanceOf(FormatException.class)
                .hasMessage("a new entry has no time to live to keep; use another one, a lease, never or the default");
        assertThatThrownBy(() -> Expiry.keptOr(Expiry.kept()))
                .isInstanceOf(InvalidValueException.class)
                .hasMessage("a new entry has no time to live to keep; use another one, a lease, never or the default");
    }

    @Test
    void a_failure_with_an_unknown_code_still_tells_its_effect() {
        var unknown = new BatchOutcome.Failed(ErrorCode.Effect.UNAVAILABLE, "on-fire", "");

        var read = BatchCodec.decodeResponse(BatchCodec.encode(response(Reply.first(unknown))));

        assertThat(read.replies().get(0).outcome()).isEqualTo(unknown);
        assertThat(ErrorCode.of(unknown.code())).isEmpty();
    }

    private static BatchRequest request(BatchOperation operation) {
        return new BatchRequest(List.of(operation));
    }

    private static BatchResponse response(Reply reply) {
        return new BatchResponse(BatchSamples.TIME_MILLIS, List.of(reply), 0);
    }

    static void refuseOrDecodeRequest(byte[] damaged) {
        BatchRequest decoded;
        try {
            decoded = BatchCodec.decodeRequest(damaged);
        } catch (FormatException e) {
            return;
        }
        assertThat(BatchCodec.encode(decoded)).isEqualTo(damaged);
    }

    static void refuseOrDecodeResponse(byte[] damaged) {
        BatchResponse decoded;
        try {
            decoded = BatchCodec.decodeResponse(damaged);
        } catch (FormatException e) {
            return;
        }
        assertThat(BatchCodec.encode(decoded)).isEqualTo(damaged);
    }

    private static Consumer<byte[]> refused(Consumer<byte[]> decoder) {
        return bytes -> assertThatThrownBy(() -> decoder.accept(bytes)).isInstanceOf(FormatException.class);
    }

    private interface Check<T> {
        void of(String name, T sample) throws Exception;
    }

    private static <T> Stream<DynamicTest> each(Map<String, T> samples, Check<T> check) {
        return samples.entrySet().stream()
                .map(sample ->
                        DynamicTest.dynamicTest(sample.getKey(), () -> check.of(sample.getKey(), sample.getValue())));
    }
}
