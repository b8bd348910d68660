package io.concord.it.entities;

import io.concord.it.OtherJvm;
import java.io.IOException;
import org.hibernate.SessionFactory;

/** An application that runs one transaction for each line: {@code read KEY} or {@code write KEY WAY}. It answers with the version. */
public final class SingleTransactions {
    /** Follows the version if the transaction needed no SQL. */
    public static final String HIT = " hit";

    private SingleTransactions() {}

    /** Takes the arguments of {@link Database#open}. */
    public static void main(String[] arguments) throws IOException {
        try (var sessions = Database.open(arguments[0], arguments[1], arguments[2])) {
            OtherJvm.answer(line -> answer(sessions, line.split(" ", -1)));
        }
    }

    private static String answer(SessionFactory sessions, String[] words) {
        var register = Register.ALL.get(Integer.parseInt(words[1]));
        var statements = new Statements();
        try (var session = sessions.withOptions().statementInspector(statements).openSession()) {
            long version = session.fromTransaction(transaction -> words[0].equals("read")
                    ? register.read(session).orElseThrow()
                    : register.write(session, register.tryLock(session).orElseThrow(), Register.Way.valueOf(words[2])));
            return version + (statements.count() == 0 ? HIT : "");
        }
    }
}
