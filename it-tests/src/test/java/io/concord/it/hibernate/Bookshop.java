package io.concord.it.hibernate;

import io.concord.embedded.EmbeddedConcord;
import io.concord.it.OtherJvm;
import java.io.IOException;
import java.util.List;
import org.hibernate.KeyType;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/**
 * An application with Hibernate, configured only by the files on its class path. Each answer includes the number of SQL
 * statements that it needed.
 */
final class Bookshop {
    /** The address of a store in the JVM of the application. */
    static final String STORE = "concord:mem:shop";

    private final SessionFactory sessions;

    private Bookshop(SessionFactory sessions) {
        this.sessions = sessions;
    }

    public static void main(String[] arguments) throws IOException {
        try (var sessions = new Configuration().addAnnotatedClass(Book.class).buildSessionFactory()) {
            OtherJvm.answer(new Bookshop(sessions)::answer);
        }
    }

    private String answer(String line) {
        if (line.equals("access")) {
            var store = EmbeddedConcord.at(STORE);
            return store.endpoint() + " " + store.token();
        }
        var statistics = sessions.getStatistics();
        var before = statistics.getPrepareStatementCount();
        var answer = sessions.fromTransaction(session -> answer(session, line.split(" ", 3)));
        return answer + ", " + (statistics.getPrepareStatementCount() - before) + " statements";
    }

    private static String answer(Session session, String[] words) {
        return switch (words[0]) {
            case "add" -> {
                session.persist(new Book(Integer.parseInt(words[1]), "isbn-" + words[1], words[2], List.of("Alice")));
                yield "added";
            }
            case "read" -> session.find(Book.class, Integer.valueOf(words[1])).toString();
            case "find" ->
                session.find(Book.class, "isbn-" + words[1], KeyType.NATURAL).toString();
            case "rename" -> {
                session.find(Book.class, Integer.valueOf(words[1])).rename(words[2]);
                yield "renamed";
            }
            case "titles" ->
                session.createSelectionQuery("select title from Book where id > :id order by title", String.class)
                        .setParameter("id", 0)
                        .setCacheable(true)
                        .getResultList()
                        .toString();
            default -> throw new IllegalArgumentException(words[0]);
        };
    }
}
