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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.transaction.support.TransactionTemplate;

/** An instance in a JVM of its own. Its threads call the cached methods all the time, so that loads race with the writes. */
final class OtherInstance implements AutoCloseable {
    private static final String ANSWER = "answer: ";
    private static final String SEPARATOR = "\t";

    private static final Set<String> LOADED = ConcurrentHashMap.newKeySet();

    private final Process process;
    private final BufferedReader output;

    /** The first word of a line of input. Statements or queries follow. */
    enum Command {
        /** Answers with the result of each query in each style, and whether it was a hit. */
        ASK,
        /** Answers with the queries that any thread has loaded since the last such command. */
        LOADED,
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
                            .forEach(query -> instance.call(style, query, () -> load(instance, query))),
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
                var answer = switch (command) {
                    case ASK -> ask(instance, sql);
                    case LOADED -> sql.stream().filter(LOADED::remove).collect(Collectors.joining(SEPARATOR));
                    default -> write(instance, command, sql);
                };
                System.out.println(ANSWER + answer);
            }
        } catch (RuntimeException e) {
            System.out.println(ANSWER + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static Object load(Instance instance, String query) {
        LOADED.add(query);
        return instance.loadOf(query).get();
    }

    private static String ask(Instance instance, List<String> queries) {
        var answers = new ArrayList<String>();
        for (var query : queries) {
            for (var style : List.of(Style.PLAIN, Style.SYNCED)) {
                var kind = new AtomicReference<>("hit");
                var value = instance.call(style, query, () -> {
                    kind.set("load");
                    return load(instance, query);
                });
                answers.add(kind + " " + value);
            }
        }
        return String.join(SEPARATOR, answers);
    }

    private static String write(Instance instance, Command command, List<String> statements) {
        Mortal.dies = command == Command.COMMIT_AND_DIE;
        return String.join(
                SEPARATOR, run(instance.sql(), instance.bean(TransactionTemplate.class), command, statements));
    }

    /** Returns the rows or the row count of each statement. */
    static List<String> run(
            JdbcTemplate sql, TransactionTemplate transactions, Command command, List<String> statements) {
        var results = statements.stream()
                .map(one -> "" + (one.matches("select .*|.* returning .*") ? sql.queryForList(one) : sql.update(one)));
        if (command == Command.EACH) {
            return results.toList();
        }

        return Objects.requireNonNull(transactions.execute(status -> {
            if (command == Command.ROLL_BACK) {
                status.setRollbackOnly();
            }
            return results.toList();
        }));
    }
}
