package io.concord.transport;

import io.concord.core.format.FormatException;
import io.concord.core.protocol.client.Json;
import io.concord.telemetry.ClusterListener;
import io.concord.telemetry.ClusterStatus;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks for the status on a listener's thread, and reports the differences. A slow listener only delays its next request. */
final class ClusterPoll implements Runnable {
    private final StatusRequests statuses;
    private final ClusterListener listener;
    private final ListenerThread thread;
    private final Consumer<Runnable> afterInterval;
    private @Nullable ClusterStatus last;

    ClusterPoll(
            StatusRequests statuses,
            ClusterListener listener,
            ListenerThread thread,
            Consumer<Runnable> afterInterval) {
        this.statuses = statuses;
        this.listener = listener;
        this.thread = thread;
        this.afterInterval = afterInterval;
    }

    @Override
    public void run() {
        var reasons = new StringJoiner("; ");
        var now = find(reasons);
        if (now == null) {
            thread.call(() -> listener.onNoStatus(reasons.toString()));
        } else {
            report(last == null ? now : last, now);
            last = now;
        }
        afterInterval.accept(() -> thread.execute(this));
    }

    private void report(ClusterStatus before, ClusterStatus now) {
        if (!before.leader().equals(now.leader())) {
            thread.call(() -> listener.onLeaderChange(before, now));
        }
        if (!before.members().equals(now.members())) {
            thread.call(() -> listener.onMembersChange(before, now));
        }
        thread.call(() -> listener.onStatus(now));
    }

    /** A node without a leader may only be cut off, so its status counts only if no other node knows a leader. */
    private @Nullable ClusterStatus find(StringJoiner reasons) {
        ClusterStatus found = null;
        for (var endpoint : statuses.endpoints()) {
            var answer = statuses.await(endpoint);
            if (answer instanceof Answer.Responded responded) {
                try {
                    found = read(Json.parse(responded.json()));
                    if (found.leader().isPresent()) {
                        break;
                    }
                } catch (FormatException e) {
                    reasons.add(endpoint + ": " + e.getMessage());
                }
            } else if (answer instanceof Answer.Refused refused) {
                reasons.add(endpoint + ": " + refused.code() + ": " + refused.detail());
            } else if (answer instanceof Answer.NotServed notServed) {
                reasons.add(endpoint + ": " + notServed.reason());
            }
        }
        return found;
    }

    private static ClusterStatus read(Json status) {
        var members = status.get("members").elements().stream()
                .map(member -> new ClusterStatus.Member(
                        member.get("id").text(),
                        member.get("address").text(),
                        member.get("voter").isTrue(),
                        member.get("reachable").isTrue()))
                .toList();
        var store = new ClusterStatus.Store(
                status.get("memoryBytes").number(),
                status.get("memoryBytesMax").number(),
                optional(status, "entries"),
                status.get("appliedIndex").number(),
                optional(status, "snapshotIndex"));
        return new ClusterStatus(
                status.get("node").text(),
                status.find("leader").map(Json::text),
                status.get("term").number(),
                members,
                store);
    }

    private static OptionalLong optional(Json status, String name) {
        return status.find(name).stream().mapToLong(Json::number).findAny();
    }
}
