package io.concord.core.command;

import io.concord.core.operation.Outcome;

/**
 * The outcome of a {@link Command.Tick}: the cluster's time has advanced.
 *
 * @param more whether it is not yet up to date, because too much expires at once
 */
public record Ticked(long revision, boolean more) implements Outcome {}
