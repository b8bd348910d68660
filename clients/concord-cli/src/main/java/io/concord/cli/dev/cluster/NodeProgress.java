package io.concord.cli.dev.cluster;

import io.concord.cli.dev.layout.NodeLayout;
import java.time.Duration;

/**
 * The progress of a node during a start.
 *
 * @param node the node
 * @param health the health that it last reported
 * @param elapsed time since the wait began, until the node was ready or until now
 */
public record NodeProgress(NodeLayout node, NodeHealth health, Duration elapsed) {}
