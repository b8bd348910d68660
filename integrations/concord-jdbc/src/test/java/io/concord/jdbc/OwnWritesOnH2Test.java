package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.h2.api.Trigger;

public class OwnWritesOnH2Test extends OwnWritesContract {
    OwnWritesOnH2Test() {
        super(Dialect.H2);
    }

    /** Code that H2 calls. */
    public static final class Routines implements Trigger {
        public static int raise(Connection connection) throws SQLException {
            try (var statement = connection.createStatement()) {
                return statement.executeUpdate(RAISE);
            }
        }

        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            raise(connection);
        }
    }

    @Override
    List<String> routines() {
        var code = Routines.class.getName();
        return List.of(
                "create alias raise_price for '" + code + ".raise'",
                "create alias top_price for 'java.lang.Math.random'",
                "create trigger reprice after insert on repricing for each row call '" + code + "'");
    }
}
