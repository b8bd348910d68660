package io.concord.it.entities;

import static org.hibernate.annotations.CacheConcurrencyStrategy.NONSTRICT_READ_WRITE;
import static org.hibernate.annotations.CacheConcurrencyStrategy.READ_ONLY;
import static org.hibernate.annotations.CacheConcurrencyStrategy.READ_WRITE;
import static org.hibernate.annotations.CacheConcurrencyStrategy.TRANSACTIONAL;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.NaturalIdCache;

/** A cached entity. Each {@link Table} has a subclass. */
@MappedSuperclass
abstract class Row {
    long amount;

    @NaturalId(mutable = true)
    long code;

    List<Long> items() {
        return List.of();
    }

    /** Derives the id from a number, and returns it. */
    abstract Object assignId(long number);

    Object naturalId() {
        return code;
    }

    @MappedSuperclass
    abstract static class Numbered extends Row {
        @Id
        long id;

        @Override
        Object assignId(long number) {
            id = number;
            return id;
        }
    }

    @Entity(name = "READ_WRITE")
    @Cache(usage = READ_WRITE)
    @NaturalIdCache
    static class ReadWrite extends Numbered {
        @Version
        int changes;

        @ElementCollection
        @Cache(usage = READ_WRITE)
        List<Long> items = new ArrayList<>();

        @Override
        List<Long> items() {
            return items;
        }
    }

    @Entity(name = "NONSTRICT")
    @Cache(usage = NONSTRICT_READ_WRITE)
    @NaturalIdCache
    static class Nonstrict extends Numbered {
        @ElementCollection
        @Cache(usage = NONSTRICT_READ_WRITE)
        List<Long> items = new ArrayList<>();

        @Override
        List<Long> items() {
            return items;
        }
    }

    @Entity(name = "TRANSACTIONAL")
    @Cache(usage = TRANSACTIONAL)
    @NaturalIdCache
    static class Transactional extends Numbered {
        @ElementCollection
        @Cache(usage = TRANSACTIONAL)
        List<Long> items = new ArrayList<>();

        @Override
        List<Long> items() {
            return items;
        }
    }

    @Entity(name = "READ_ONLY")
    @Cache(usage = READ_ONLY)
    static class ReadOnly extends Numbered {}

    @Embeddable
    record DayId(DayOfWeek weekday, long id) implements Serializable {}

    @Entity(name = "ENUM_ID")
    @Cache(usage = READ_WRITE)
    @NaturalIdCache
    static class EnumId extends Row {
        @EmbeddedId
        DayId id = new DayId(DayOfWeek.MONDAY, 0);

        @NaturalId(mutable = true)
        DayOfWeek payday = DayOfWeek.MONDAY;

        @ElementCollection
        @Cache(usage = READ_WRITE)
        List<Long> items = new ArrayList<>();

        @Override
        List<Long> items() {
            return items;
        }

        @Override
        Object assignId(long number) {
            id = new DayId(DayOfWeek.MONDAY, number);
            return id;
        }

        @Override
        Object naturalId() {
            return Map.of("code", code, "payday", payday);
        }
    }
}
