package io.concord.spring.comparison;

import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of keys. Two arguments with the same id are equal, but their variants may be built differently. */
enum Argument {
    TEXT,
    NUMBER,
    RECORD,
    LIST,
    SET,
    DATE,
    USER,
    WITHOUT_EQUALS;

    record User(int id, int logins) implements Serializable {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof User user && id == user.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    Object of(int id, int variant) {
        return switch (this) {
            case TEXT -> "a/b " + id;
            case NUMBER -> (long) id;
            case RECORD -> new Graphs.Item(id, Optional.of(DayOfWeek.MONDAY));
            case LIST -> variant == 0 ? List.of(id, "de") : new ArrayList<>(List.of(id, "de"));
            case SET -> new LinkedHashSet<>(variant == 0 ? List.of(id, -1) : List.of(-1, id));
            case DATE -> new Date(id);
            case USER -> new User(id, variant);
            case WITHOUT_EQUALS -> new Graphs.Bean().with(id);
        };
    }

    static List<Argument> usual() {
        return Stream.of(values()).filter(argument -> !argument.isUnusual()).toList();
    }

    boolean isUnusual() {
        return this == USER || this == WITHOUT_EQUALS;
    }
}
