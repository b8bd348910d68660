package io.concord.transport.http;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Reads the body of an answer into memory, up to a limit. If the body is longer, reading fails and the connection is closed. */
public final class BoundedBody implements HttpResponse.BodySubscriber<byte[]> {
    /** Maximum size of an answer other than a batch, such as a problem document or the error page of a proxy. */
    public static final long PROBLEM_BYTES_MAX = 65_536;

    private static final int OK = 200;

    private final HttpResponse.BodySubscriber<byte[]> whole = HttpResponse.BodySubscribers.ofByteArray();
    private final OptionalLong announced;
    private final long bytesMax;
    private Flow.@Nullable Subscription subscription;
    private long bytes;
    private boolean refused;

    private BoundedBody(OptionalLong announced, long bytesMax) {
        this.announced = announced;
        this.bytesMax = bytesMax;
    }

    /** Returns a handler that reads up to {@code bytesMax} for status 200, see {@link #limit}. */
    public static HttpResponse.BodyHandler<byte[]> handler(long bytesMax) {
        return info ->
                new BoundedBody(info.headers().firstValueAsLong("Content-Length"), limit(info.statusCode(), bytesMax));
    }

    /** Returns the limit for an answer with this status: only a batch may be longer than {@link #PROBLEM_BYTES_MAX}. */
    public static long limit(int status, long bytesMax) {
        return status == OK ? bytesMax : PROBLEM_BYTES_MAX;
    }

    /** Returns the reason why an answer was not read to its end. */
    public static String tooLong(String length, long bytesMax) {
        return "the answer has " + length + "; the limit for this request is " + bytesMax
                + "; check that the endpoint is a Concord server";
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return whole.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        whole.onSubscribe(given);
        if (announced.orElse(0) > bytesMax) {
            refuse(announced.orElse(0) + " bytes");
        }
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        if (refused) {
            return;
        }
        bytes += buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        if (bytes > bytesMax) {
            refuse("more than " + bytesMax + " bytes");
        } else {
            whole.onNext(buffers);
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (!refused) {
            whole.onError(failure);
        }
    }

    @Override
    public void onComplete() {
        if (!refused) {
            whole.onComplete();
        }
    }

    private void refuse(String length) {
        refused = true;
        if (subscription != null) {
            subscription.cancel();
        }
        whole.onError(new IOException(tooLong(length, bytesMax)));
    }
}
