package io.concord.server.http.warmup;

import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.token.TokenBearer;
import io.concord.server.service.BatchLimits;
import io.concord.server.service.BatchService;
import io.concord.server.service.Caller;
import io.concord.server.service.Deadline;
import io.concord.server.service.MemoryGuard;
import io.concord.server.service.StoreLimits;
import io.concord.server.service.StoreService;
import io.concord.server.service.TokenService;
import io.concord.server.service.WriteContext;
import io.concord.server.token.OwnTokens;
import io.concord.server.token.TokenKeys;
import io.concord.server.token.TokenSecret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Loads the code for writes and for Concord's own tokens. It shares no data, key or metric with the node. */
final class ScratchStore {
    private static final String NAME = "warm-up";
    private static final int BYTES_MAX = 1024;
    private static final int OPERATIONS_MAX = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ScratchLog log = new ScratchLog();
    private final StoreService store = new StoreService(
            log,
            Clock.systemUTC(),
            new StoreLimits(BYTES_MAX, OPERATIONS_MAX, BYTES_MAX),
            new MemoryGuard(() -> 0, () -> Long.MAX_VALUE));

    void writeAndRead() {
        var at = new EntryName(Namespace.DEFAULT, new Key(NAME));
        var put = new DataOperation.Put(
                at, Value.of(new byte[1], "text/plain"), Precondition.none(), Expiry.byDefault(), false);
        var batch = BatchCodec.encode(new BatchRequest(List.of(
                new BatchOperation.Write(new RequestId("put"), BatchOperation.Write.FIRST_UNKNOWN, put),
                new BatchOperation.Get(at, false))));
        new BatchService(log, store, new BatchLimits(OPERATIONS_MAX, BYTES_MAX))
                .execute(Caller.ANONYMOUS, BatchCodec.decodeRequest(batch), Deadline.in(TIMEOUT))
                .thenApply(BatchCodec::encode)
                .toCompletableFuture()
                .join();
    }

    void createAndVerifyToken() {
        var keys = new TokenKeys(Optional.of(new TokenSecret(UUID.randomUUID().toString())), NAME);
        var context = new WriteContext(Caller.ANONYMOUS, new RequestId("token"), Deadline.in(TIMEOUT));
        var minted = new TokenService(store, keys)
                .create(context, new TokenBearer(NAME, List.of()), TIMEOUT.toSeconds())
                .toCompletableFuture()
                .join();
        new OwnTokens(NAME, TIMEOUT, log.localView()::signingKey)
                .verify(minted.token().orElseThrow(), Instant.now());
    }
}
