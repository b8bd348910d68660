package io.concord.it.entities;

import io.concord.it.entities.Register.Way;
import io.concord.it.versions.Loops;
import io.concord.it.versions.VersionCall;
import io.concord.it.versions.VersionCall.Kind;
import io.concord.it.versions.VersionLog;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.hibernate.Session;
import org.hibernate.SessionFactory;

/**
 * An application that reads and writes all registers, and prints each {@link VersionCall}. A call begins with its transaction. The
 * printed number of hits grows by one when every register has had another hit. Any exception ends the process.
 */
public final class RandomTransactions {
    private static final Duration SHORT = Duration.ofMillis(40);
    private static final Duration LONG = Duration.ofMillis(400);
    private static final Duration HOT = Duration.ofSeconds(2);
    private static final int READS_PER_TRANSACTION = 6;

    private final SessionFactory sessions;
    private final Random random = new Random();
    private final Set<Register> withHit = new HashSet<>();
    private long rounds;

    private RandomTransactions(SessionFactory sessions) {
        this.sessions = sessions;
    }

    /** Takes the arguments of {@link Database#open}, the number of the instance, and the error of its clock. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        WrongClock.install(Duration.parse(arguments[4]));
        try (var sessions = Database.open(arguments[0], arguments[1], arguments[2]);
                var loops = new Loops()) {
            var application = new RandomTransactions(sessions);
            for (int i = 0; i < 2; i++) {
                loops.repeat(SHORT, () -> application.read(SHORT));
                loops.repeat(SHORT, () -> application.read(LONG));
                loops.repeat(LONG, application::write);
            }
            loops.repeat(LONG, () -> application.crashIfAsked(arguments[3]));
            loops.awaitEndOfInput();
        }
    }

    /** Returns the SQL that lets an instance write the last versions of a table, and die between its commit and its evictions. */
    public static String crash(int instance, Table table) {
        return "insert into crashes values (" + instance + ", " + table.ordinal() + ")";
    }

    /** Uses one session several times, with and without a transaction. */
    private void read(Duration pauseMax) {
        var statements = new Statements();
        try (var session = sessions.withOptions().statementInspector(statements).openSession()) {
            do {
                long began = System.nanoTime();
                boolean hasTransaction = !oneIn(5);
                if (hasTransaction) {
                    begin(session);
                }
                Loops.pause(pauseMax);
                for (int i = 0; i < READS_PER_TRANSACTION; i++) {
                    read(session, statements, began);
                }
                if (hasTransaction) {
                    session.getTransaction().commit();
                }
            } while (oneIn(2));
        }
    }

    private void read(Session session, Statements statements, long began) {
        var register = oneIn(2) ? hotRegister() : registerWithoutHit();
        int before = statements.count();
        register.read(session)
                .ifPresent(version -> System.out.println(VersionCall.since(began, Kind.READ, register.key(), version)));
        if (statements.count() == before) {
            countHit(register);
        }
        session.clear();
    }

    /** All JVMs prefer the same table for a while. It then has races, and the other tables have hits. */
    private Register hotRegister() {
        var hot = Table.values()[Math.floorMod(System.nanoTime() / HOT.toNanos(), Table.values().length)];
        return oneOf(
                oneIn(5)
                        ? Register.ALL
                        : Register.ALL.stream()
                                .filter(register -> register.table() == hot)
                                .toList());
    }

    private synchronized Register registerWithoutHit() {
        return oneOf(Register.ALL.stream()
                .filter(register -> !withHit.contains(register))
                .toList());
    }

    private synchronized void countHit(Register register) {
        withHit.add(register);
        if (withHit.size() == Register.ALL.size()) {
            withHit.clear();
            System.out.println(VersionLog.HITS + ++rounds);
        }
    }

    private void write() {
        long began = System.nanoTime();
        var versions = new HashMap<Register, Long>();
        try (var session = sessions.openSession()) {
            begin(session);
            if (tryWrites(session, versions) && !oneIn(4)) {
                session.getTransaction().commit();
                print(Kind.WRITTEN, versions, began, System.nanoTime());
            } else {
                session.getTransaction().rollback();
                // No other transaction may see these versions at any time.
                print(Kind.ROLLED_BACK, versions, Long.MIN_VALUE, Long.MIN_VALUE);
            }
        }
    }

    private boolean tryWrites(Session session, Map<Register, Long> versions) {
        try {
            do {
                var register = hotRegister();
                // Statements are rare, because they clear regions and so hide old entries.
                var way = oneIn(6) ? oneOf(register.ways()) : Way.ENTITY;
                register.tryLock(session)
                        .ifPresent(previous -> versions.put(register, register.write(session, previous, way)));
                if (oneIn(2)) {
                    // A miss loads the uncommitted row.
                    register.read(session);
                }
                Loops.pause(SHORT);
            } while (oneIn(3));
            return true;
        } catch (RuntimeException e) {
            if (Database.isConflict(e)) {
                return false;
            }
            throw e;
        }
    }

    private void crashIfAsked(String instance) {
        try (var session = sessions.openSession()) {
            Database.number(session, "delete from crashes where instance = " + instance + " returning target")
                    .ifPresent(target -> commitAndDie(session, Table.values()[target.intValue()]));
        }
    }

    private static void commitAndDie(Session session, Table table) {
        long began = System.nanoTime();
        var versions = new HashMap<Register, Long>();
        // Hibernate calls the first synchronization before it tells the cache.
        session.beginTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                if (status == Status.STATUS_COMMITTED) {
                    print(Kind.WRITTEN, versions, began, System.nanoTime());
                    Runtime.getRuntime().halt(0);
                }
            }
        });
        for (var register : Register.ALL) {
            if (register.table() == table) {
                versions.put(register, register.write(session, register.freeze(session), Way.ENTITY));
                // Meanwhile other transactions load the old rows.
                Loops.pause(LONG);
            }
        }
        session.getTransaction().commit();
    }

    private static void print(Kind kind, Map<Register, Long> versions, long began, long ended) {
        versions.forEach((register, version) ->
                System.out.println(new VersionCall(kind, register.key(), version, began, ended)));
    }

    private void begin(Session session) {
        session.beginTransaction();
        if (oneIn(2)) {
            Database.takeSnapshot(session);
        }
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
