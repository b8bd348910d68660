package io.concord.core.state;

import io.concord.core.history.Difference;
import io.concord.core.operation.Outcome;
import java.util.List;
import java.util.OptionalLong;

/**
 * The result that an edit would have.
 *
 * @param outcome its revision is that of the view
 * @param differences by ascending name; none after a refusal
 * @param withoutHistory see {@link HistoryView#withoutHistory}
 * @param checksum for {@link io.concord.core.command.Edit.Bound}; empty for an undo and after a refusal
 */
public record Preview(Outcome outcome, List<Difference> differences, long withoutHistory, OptionalLong checksum) {}
