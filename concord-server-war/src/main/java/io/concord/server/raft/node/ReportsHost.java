package io.concord.server.raft.node;

import io.concord.core.doctor.StoreFacts;
import io.concord.core.model.Author;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.state.Subscriber;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.PeerMessage;
import io.concord.server.raft.requests.RaftLog;
import io.concord.server.service.cache.CacheReports;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** Connects {@link CacheReports} to the other members. */
record ReportsHost(RaftMember member, RaftLog log, NodeSubscribers subscribers, Clock clock, Executor answers)
        implements CacheReports.Host {
    @Override
    public void share(Author author, InstanceReport report) {
        member.peers().sendToOthers(new PeerMessage.Reported(author, report));
    }

    @Override
    public void share(InstanceReport.Question question) {
        member.peers().sendToOthers(new PeerMessage.Asked(question));
    }

    @Override
    public List<Subscriber> presentSubscribers() {
        return log.localView().subscriptions().all();
    }

    @Override
    public List<Subscriber> lateSubscribers() {
        return subscribers.delaysWithin(Duration.ofMinutes(StoreFacts.RECENT_MINUTES));
    }

    @Override
    public Map<Long, Long> lagsMillis() {
        return subscribers.lagsMillis();
    }

    @Override
    public long millis() {
        return clock.millis();
    }
}
