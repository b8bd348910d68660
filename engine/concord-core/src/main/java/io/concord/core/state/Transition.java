package io.concord.core.state;

/** One step of the state machine: the state after a command, and what applying the command produced. */
record Transition(KeyspaceView view, Applied applied) {}
