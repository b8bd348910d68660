package io.concord.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.jdbc.Instance.Style;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** An instance in a JVM of its own. Its threads call the cached methods all the time, so that loads race with the writes. */
final class OtherInstance implements AutoCloseable {
    private static final String ANSWER = "answer: ";
    private static final String SEPARATOR = "\t";

    private final Process process;
    private final BufferedReader output;

    /** The first word of a line of input. Statements or queries follow. */
    enum Command {
        /** Answers with the result of each query in each style, and whether it was a hit. */
        ASK,
        EACH,
        COMMIT,
        ROLL_BACK,
        /** The JVM halts as soon as the database has committed. */
        COMMIT_AND_DIE
    }

    OtherInstance(List<String> settings) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                OtherInstance.class.getName()));
        command.addAll(settings);
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Returns the parts of the answer; none if the JVM has ended. */
    List<String> send(Command command, List<String> sql) throws IOException {
        var input = process.outputWriter(StandardCharsets.UTF_8);
        input.write(command + SEPARATOR + String.join(SEPARATOR, sql) + "\n");
        input.flush();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(ANSWER)) {
                return List.of(line.substring(ANSWER.length()).split(SEPARATOR, -1));
            }
            System.out.println(line);
        }
        return List.of();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** A pool below Concord's proxy. */
    static class Mortal {
        static volatile boolean dies;

        @Bean
        DataSource dataSource(Environment environment) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(environment.getRequiredProperty("spring.datasource.url"));
            return ProxyDataSourceBuilder.create(pool)
                    .afterMethod(call -> {
                        if (dies && call.getMethod().getName().equals("commit")) {
                            Runtime.getRuntime().halt(0);
                        }
                    })
                    .build();
        }
    }

    public static void main(String[] settings) throws IOException {
        var instance = Instance.start(List.of(settings), List.of(Mortal.class), "logging.level.root=error");
        var queries = new AtomicReference<List<String>>(List.of("select 1"));
        var callers = Executors.newScheduledThreadPool(2, new CustomizableThreadFactory("caller"));
        for (var style : List.of(Style.PLAIN, Style.SYNCED)) {
            callers.scheduleWithFixedDelay(
                    () -> Objects.requireNonNull(queries.get())
                            .forEach(query -> instance.call(style, query, instance.loadOf(query))),
                    0,
                    5,
                    TimeUnit.MILLISECONDS);
        }
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (var line = input.readLine(); line != null; line = input.readLine()) {
                var parts = List.of(line.split(SEPARATOR, -1));
                var command = Command.valueOf(parts.get(0));
                var sql = parts.subList(1, parts.size());
                if (command == Command.ASK) {
                    queries.set(sql);
                }
                System.out.println(
                        ANSWER + (command == Command.ASK ? ask(instance, sql) : write(instance, command, sql)));
            }
        } catch (RuntimeException e) {
            System.out.println(ANSWER + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static String ask(Instance instance, List<String> queries) {
        var answers = new ArrayList<String>();
        for (var query : queries) {
            for (var style : List.of(Style.PLAIN, Style.SYNCED)) {
                var kind = new AtomicReference<>("hit");
                var value = instance.call(style, query, () -> {
                    kind.set("load");
                    return instance.loadOf(query).get();
                });
                answers.add(kind + " " + value);
            }
        }
        return String.join(SEPARATOR, answers);
    }

    private static String write(Instance instance, Command command, List<String> statements) {
        Mortal.dies = command == Command.COMMIT_AND_DIE;
        if (command == Command.EACH) {
            statements.forEach(instance.sql()::execute);
        } else {
            instance.inTransaction(status -> {
                statements.forEach(instance.sql()::execute);
                if (command == Command.ROLL_BACK) {
                    status.setRollbackOnly();
                }
            });
        }
        return "done";
    }
}
