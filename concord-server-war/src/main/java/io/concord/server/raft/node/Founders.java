package io.concord.server.raft.node;

import io.concord.server.config.Discovery;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.FoundingPoll;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.member.MemberSetup;
import io.concord.server.raft.stack.ClusterChannel;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Chooses the first voters of a new cluster. A founding needs the votes of all of them, and a node with data refuses its vote. So a
 * founder that would be alone first asks the other nodes, and includes each one that has not proved to be empty.
 */
final class Founders {
    private static final System.Logger LOG = System.getLogger(Founders.class.getName());

    /** How many election timeouts a founder waits for listed members, which may still be starting. */
    private static final int WAIT_TIMEOUTS = 60;

    /** How long a founder searches by DNS or multicast for nodes that it does not list. */
    private static final Duration SEARCH_TIME = Duration.ofSeconds(5);

    private Founders() {}

    /** Returns the setup with the chosen founders. The node's port must still be free. */
    static MemberSetup choose(NodeConfig config, MemberSetup setup) {
        var storage = setup.storage();
        if (!storage.identity().founder() || storage.lastIndex() > 0) {
            return setup;
        }
        var added = config.members().stream()
                .filter(Member::addedLater)
                .map(Member::id)
                .toList();
        var founders = new TreeSet<>(setup.founders());
        added.forEach(founders::remove);
        boolean knowsOthers = !added.isEmpty() || !(config.raft().discovery() instanceof Discovery.Listed);
        if (founders.equals(Set.of(config.nodeId())) && knowsOthers) {
            var doubtful = ask(config, added, storage.identity().incarnation());
            if (founders.addAll(doubtful)) {
                LOG.log(
                        Level.WARNING,
                        "this node founds no cluster alone, because {0} may belong to one. It joins their cluster, or founds one with them if they have no data",
                        doubtful);
            }
        }
        return new MemberSetup(
                storage,
                List.copyOf(founders),
                setup.settings(),
                setup.snapshotInterval(),
                setup.versions(),
                setup.completions(),
                setup.failStop(),
                setup.observer());
    }

    private static Set<String> ask(NodeConfig config, List<String> added, UUID incarnation) {
        LOG.log(Level.INFO, "before this node founds a cluster alone, it asks the other nodes whether one exists");
        var consensus = ClusterChannel.openWithConsensus(config);
        try (var channel = consensus.getProtocolStack().getChannel()) {
            var poll = new FoundingPoll(consensus, incarnation);
            ClusterChannel.connect(channel, config);
            return poll.mayHaveData(
                    added,
                    added.isEmpty()
                            ? SEARCH_TIME
                            : config.raft().electionTimeout().multipliedBy(WAIT_TIMEOUTS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeStartException(
                    "the node was interrupted before it founded a cluster; start it again", e, true);
        }
    }
}
