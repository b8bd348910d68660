package io.concord.core.state;

import io.concord.core.operation.Reply;
import java.util.List;

/** The result of applying one command: the reply to its submitter, and one commit for each new revision. */
public record Applied(Reply reply, List<Commit> commits) {
    public Applied {
        commits = List.copyOf(commits);
    }
}
