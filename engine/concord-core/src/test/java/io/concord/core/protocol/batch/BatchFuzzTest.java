package io.concord.core.protocol.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Corruption;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Tag("random")
class BatchFuzzTest {

    @Property
    void every_request_is_decoded_as_it_was_encoded(@ForAll("requests") BatchRequest request) {
        assertThat(BatchCodec.decodeRequest(BatchCodec.encode(request))).isEqualTo(request);
    }

    @Property
    void every_response_is_decoded_as_it_was_encoded(@ForAll("responses") BatchResponse response) {
        assertThat(BatchCodec.decodeResponse(BatchCodec.encode(response))).isEqualTo(response);
    }

    /** The random bytes follow a valid head, so that they are not refused for the first byte. */
    @Property
    void random_bytes_are_refused_or_decoded_as_a_valid_batch(
            @ForAll @Size(max = 2_000) byte[] noise, @ForAll @IntRange(max = 30) int tag) {
        byte[] request = noise.clone();
        head(request, 1, 0, 1, tag);
        byte[] response = noise.clone();
        head(response, 2);

        Corruption.checkBounded(request, BatchCodecTest::refuseOrDecodeRequest);
        Corruption.checkBounded(response, BatchCodecTest::refuseOrDecodeResponse);
    }

    @Property
    void a_request_joined_with_a_part_of_another_is_refused_or_valid(
            @ForAll("requests") BatchRequest request, @ForAll("requests") BatchRequest other, @ForAll Random random) {
        checkSplices(
                BatchCodec.encode(request), BatchCodec.encode(other), random, BatchCodecTest::refuseOrDecodeRequest);
    }

    @Property
    void a_response_joined_with_a_part_of_another_is_refused_or_valid(
            @ForAll("responses") BatchResponse response,
            @ForAll("responses") BatchResponse other,
            @ForAll Random random) {
        checkSplices(
                BatchCodec.encode(response), BatchCodec.encode(other), random, BatchCodecTest::refuseOrDecodeResponse);
    }

    @Provide
    Arbitrary<BatchRequest> requests() {
        return BatchArbitraries.requests();
    }

    @Provide
    Arbitrary<BatchResponse> responses() {
        return BatchArbitraries.responses();
    }

    private static void head(byte[] bytes, int... head) {
        int[] whole = new int[head.length + 1];
        whole[0] = 1;
        System.arraycopy(head, 0, whole, 1, head.length);
        for (int i = 0; i < Math.min(whole.length, bytes.length); i++) {
            bytes[i] = (byte) whole[i];
        }
    }

    /** Checks ten combinations of each pair, because generating a batch takes far longer than decoding one. */
    private static void checkSplices(byte[] one, byte[] other, Random random, Consumer<byte[]> check) {
        for (int i = 0; i < 10; i++) {
            Corruption.checkBounded(
                    spliced(one, other, random.nextInt(one.length + 1), random.nextInt(other.length + 1)), check);
        }
    }

    /** Returns the first {@code kept} bytes of one array, followed by the other array from index {@code from} on. */
    private static byte[] spliced(byte[] one, byte[] other, int kept, int from) {
        byte[] rest = Arrays.copyOfRange(other, from, other.length);
        byte[] spliced = Arrays.copyOf(one, kept + rest.length);
        System.arraycopy(rest, 0, spliced, kept, rest.length);
        return spliced;
    }
}
