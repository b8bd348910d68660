package io.concord.core.state;

import io.concord.core.history.Difference;
import io.concord.core.operation.Outcome;
import java.util.List;

/**
 * The result that an edit would have.
 *
 * @param outcome its revision is that of the view
 * @param differences by ascending name; none after a refusal
 */
public record Preview(Outcome outcome, List<Difference> differences) {}
