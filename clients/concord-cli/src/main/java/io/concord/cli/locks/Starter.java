package io.concord.cli.locks;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts the command of {@code lock} and {@code elect}: the {@link Launcher}, or else this JVM. */
interface Starter {
    /** The variable in which the command finds the fence of its lock. */
    String FENCE = "CONCORD_FENCE";

    /** Returns the first process of the command. It may wait for {@link #proceed}. */
    ProcessHandle start(String fence) throws IOException;

    /** Lets the first process run, with the mark of its {@link ProcessTree}. */
    default void proceed(String fence, long mark) throws IOException {}

    /** Returns the exit code for this JVM, after the command has ended. */
    int exitCode();

    /** Returns whether the process that the caller has started was killed. */
    default boolean isKilled() {
        return false;
    }

    /** Returns whether the process that the caller has started is suspended. */
    default boolean isSuspended() {
        return false;
    }

    /** Returns whether the command cannot start any more. */
    default boolean isAbandoned() {
        return false;
    }

    /** Starts the command as a child of this JVM. It gets no mark, and no open files but the standard three. */
    final class Child implements Starter {
        private final List<String> command;
        private @Nullable Process process;

        Child(List<String> command) {
            this.command = List.copyOf(command);
        }

        @Override
        public ProcessHandle start(String fence) throws IOException {
            var builder = new ProcessBuilder(command).inheritIO();
            builder.environment().put(FENCE, fence);
            process = builder.start();
            return process.toHandle();
        }

        @Override
        public int exitCode() {
            return Objects.requireNonNull(process).onExit().join().exitValue();
        }
    }
}
