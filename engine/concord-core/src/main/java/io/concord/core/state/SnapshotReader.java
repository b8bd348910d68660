package io.concord.core.state;

import static io.concord.core.state.SnapshotInput.require;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import io.concord.core.state.SnapshotFormat.Header;
import io.concord.core.wire.EntryFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;

/**
 * Reads a snapshot (see {@link SnapshotFormat}) without trusting it. It checks
 * order and numbers while reading, and returns nothing before the checksum is verified.
 */
final class SnapshotReader {
    private final SnapshotInput in;
    private final Bounds bounds;

    private SnapshotReader(SnapshotInput in, Bounds bounds) {
        this.in = in;
        this.bounds = bounds;
    }

    static State read(InputStream in, Bounds bounds, FormatVersions known) throws IOException {
        try {
            return new SnapshotReader(new SnapshotInput(in, known), bounds).read();
        } catch (InvalidValueException e) {
            throw new FormatException("snapshot holds an invalid value: " + e.getMessage(), e);
        }
    }

    private State read() throws IOException {
        var header = in.read(Header::read);
        check(header);
        var requests = readRequests(header);
        var leases = new ContentsReader(in, header).readLeases();
        var access = new AccessReader(in, header);
        var revocations = access.readRevocations();
        var rules = access.readRules();
        var tokens = access.readTokens();
        // A current entry appears again only if a recent commit has written it.
        in.entries().rememberFrom(header.oldestRevision());
        var contents = new ContentsReader(in, header).readContents(leases);
        in.entries().rememberFrom(0);
        var recentCommits = readRecentCommits(header);
        in.entries().rememberFrom(Long.MAX_VALUE);
        var restores = new RestoresReader(in).readRestores();
        var history = History.NONE;
        if (in.hasHistory()) {
            history = HistoryFrames.read(in, header.revision());
            var restore = restores.underWay();
            if (restore != null) {
                restores = restores.with(
                        restore.with(HistoryFrames.read(in, restore.head().revision())));
            }
        }
        var invalidations = in.hasCaches()
                ? new InvalidationFrames(in.hasSubscribers(), in.hasModes()).read(in)
                : Invalidations.NONE;
        var loans = in.hasCaches() ? LoanFrames.read(in) : Loans.NONE;
        in.readTrailer();
        return new State(
                contents,
                leases,
                revocations,
                rules,
                tokens,
                requests,
                new RetainedCommits(recentCommits),
                history,
                header.revision(),
                header.clockMillis(),
                header.timeMillis(),
                restores,
                invalidations,
                loans);
    }

    private void check(Header header) {
        require(header.revision() >= 0, "the negative revision " + header.revision());
        require(header.clockMillis() >= 0, "the negative clock time " + header.clockMillis());
        require(header.timeMillis() >= 0, "the negative cluster time " + header.timeMillis());
        require(
                header.forgottenUpToMillis() >= -1,
                "requests forgotten up to the invalid time " + header.forgottenUpToMillis());
        require(
                header.requests() >= 0 && header.requests() <= bounds.requestsMax(),
                header.requests() + " requests; the limit is " + bounds.requestsMax());
        require(header.leases() >= 0 && header.leases() <= header.lastLeaseId(), header.leases() + " leases");
        require(
                header.revocations() >= 0
                        && header.revocations() <= header.lastRevocationId()
                        && header.revocations() <= Limits.REVOCATIONS_MAX,
                header.revocations() + " revocations");
        require(header.rules() <= Limits.RULES_MAX, header.rules() + " access rules; the limit is " + Limits.RULES_MAX);
        require(
                header.rules() >= 0 && header.rules() <= header.rulesRevision(),
                header.rules() + " access rules; the revision of the rules is " + header.rulesRevision());
        require(
                header.tokens() >= 0 && header.tokens() <= Limits.TOKENS_MAX,
                header.tokens() + " tokens; the limit is " + Limits.TOKENS_MAX);
        require(
                header.signingKeys() >= 0 && header.signingKeys() <= Limits.SIGNING_KEYS_MAX,
                header.signingKeys() + " signing keys; the limit is " + Limits.SIGNING_KEYS_MAX);
        require(header.namespaces() >= 1, header.namespaces() + " namespaces");
        require(
                header.oldestRevision() >= 1 && header.commits() == header.revision() - header.oldestRevision() + 1,
                header.commits() + " commits from revision " + header.oldestRevision()
                        + " on, but its last revision is " + header.revision());
    }

    private RequestMemory readRequests(Header header) throws IOException {
        var requests = RequestMemory.forgottenUpTo(bounds, header.forgottenUpToMillis());
        for (int i = 0; i < header.requests(); i++) {
            var request = in.read(frame -> SnapshotFormat.readRequest(frame, in.hasSubscribers()));
            require(requests.find(request.key()) == null, "the same request twice");
            requests = requests.remember(request);
        }
        require(requests.size() == header.requests(), "more bytes of requests than the limit allows");
        return requests;
    }

    private RecentCommits readRecentCommits(Header header) throws IOException {
        var recentCommits = RecentCommits.startingAt(bounds, header.oldestRevision());
        for (int i = 0; i < header.commits(); i++) {
            var commit = readCommit();
            require(commit.revision() == header.oldestRevision() + i, "commits out of order");
            recentCommits = recentCommits.with(commit);
        }
        require(recentCommits.size() == header.commits(), "more recent commits than the limit allows");
        return recentCommits;
    }

    private Commit readCommit() throws IOException {
        var frame = in.frame();
        long revision = frame.i64();
        var author = EntryFormat.readAuthor(frame);
        long writtenMillis = Limits.requireTime(frame.i64());
        int events = frame.i32();
        frame.expectEnd();
        require(events > 0, "a commit with " + events + " events");
        var changes = new ArrayList<CommitPart>();
        for (int i = 0; i < events; i++) {
            changes.add(new CommitPart.Single(in.read(event -> EventFormat.read(event, revision))));
        }
        return new Commit(revision, author, writtenMillis, changes);
    }
}
