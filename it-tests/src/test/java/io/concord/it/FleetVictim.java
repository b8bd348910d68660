package io.concord.it;

import io.concord.it.fleet.FleetApplication.Command;
import java.io.IOException;
import java.util.OptionalLong;

/** An instance of a {@link Fleet} with its own JVM and network, which faults strike. */
final class FleetVictim implements AutoCloseable {
    final OtherJvm jvm;
    final FleetGateway gateway;
    private boolean hasWritten;
    private OptionalLong vanishedNanos = OptionalLong.empty();

    FleetVictim(OtherJvm jvm, FleetGateway gateway) {
        this.jvm = jvm;
        this.gateway = gateway;
    }

    /** Sends a command that changes a cache. */
    void write(Command command) throws IOException {
        hasWritten = true;
        jvm.execute(command.name());
    }

    void pause() {
        Pauses.signal("-STOP", jvm.process().pid());
    }

    void resume() {
        Pauses.signal("-CONT", jvm.process().pid());
    }

    void kill() {
        vanishedNanos = OptionalLong.of(System.nanoTime());
        jvm.close();
    }

    void dieInCommit() throws IOException {
        hasWritten = true;
        vanishedNanos = OptionalLong.of(System.nanoTime());
        jvm.send(Command.DIE_IN_COMMIT.name());
    }

    boolean isAlive() {
        return jvm.process().isAlive();
    }

    /** Returns the time of its death, if the instance had changed a cache and did not stop in order. */
    OptionalLong vanishedAsWriterNanos() {
        return hasWritten ? vanishedNanos : OptionalLong.empty();
    }

    @Override
    public void close() throws IOException {
        jvm.close();
        gateway.close();
    }
}
