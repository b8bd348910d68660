package io.concord.server.service;

import java.util.Optional;

/**
 * One member in {@link ClusterStatus}.
 *
 * @param address where the member was last seen; before that, its configured address, or an empty string
 * @param voter whether its vote and its disk count for a majority
 * @param awaitsVote whether the cluster counts on a vote that the member lacks, because it has a new disk. Also true from its
 *     return until it has reported that it has its data. False for a learner that is new or was removed
 * @param reachable whether it is connected to this node
 * @param formatLevel the highest level that it reads; empty while it is not reachable
 * @param report its latest report about itself; empty before the first one
 * @param lagEntries number of entries that the leader has committed and this member has not applied; empty if unknown
 */
public record MemberStatus(
        String id,
        String address,
        boolean voter,
        boolean awaitsVote,
        boolean reachable,
        Optional<Integer> formatLevel,
        Optional<MemberReport> report,
        Optional<Long> lagEntries) {}
