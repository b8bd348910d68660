package io.concord.transport;

import io.concord.core.protocol.client.ClientInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes this process for operators. Never asks DNS, which may block. */
final class ThisProcess {
    private ThisProcess() {}

    /** @param application the name that a framework knows; may be empty */
    static ClientInstance newInstance(String application) {
        return new ClientInstance(
                Long.toHexString(new SecureRandom().nextLong()),
                first(
                        application,
                        System.getProperty("spring.application.name"),
                        System.getenv("OTEL_SERVICE_NAME"),
                        System.getProperty("wlp.server.name"),
                        program(System.getProperty("sun.java.command", "java"))),
                first(System.getenv("HOSTNAME"), System.getenv("COMPUTERNAME"), linuxHost()),
                ProcessHandle.current().pid(),
                ClientBuild.VERSION);
    }

    /** Returns the name of the jar or the main class. The arguments can have secrets. */
    static String program(String command) {
        var file = command.replaceFirst("(?s)\\s.*", "").replaceFirst(".*[/\\\\]", "");
        return file.matches(".*[.][jw]ar")
                ? file.replaceFirst("(-[0-9].*)?[.][jw]ar$", "")
                : file.substring(file.lastIndexOf('.') + 1);
    }

    private static String first(@Nullable String... candidates) {
        return Stream.of(candidates)
                .filter(text -> text != null && !text.isBlank())
                .findFirst()
                .orElse("");
    }

    private static String linuxHost() {
        try (var lines = Files.newBufferedReader(Path.of("/proc/sys/kernel/hostname"))) {
            return first(lines.readLine());
        } catch (IOException | SecurityException otherSystem) {
            return "";
        }
    }
}
