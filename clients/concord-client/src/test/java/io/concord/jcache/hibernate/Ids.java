package io.concord.jcache.hibernate;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.ManyToOne;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.Set;
import java.util.UUID;
import org.hibernate.annotations.NaturalId;

/** Entities with all kinds of ids. */
@SuppressWarnings("NullAway") // Hibernate sets the fields.
final class Ids {
    private Ids() {}

    enum Color {
        RED,
        BLUE
    }

    @Entity
    static class ByLong {
        @Id
        Long id;

        @NaturalId
        String name;

        @NaturalId
        Color color;
    }

    @Entity
    static class ByInteger {
        @Id
        int id;

        @NaturalId
        BigDecimal amount;

        @NaturalId
        Date at;
    }

    @Entity
    static class ByText {
        @Id
        String id;
    }

    @Entity
    static class ByUuid {
        @Id
        UUID id;
    }

    @Entity
    static class ByBytes {
        @Id
        byte[] id;
    }

    @Entity
    static class ByColor {
        @Id
        Color id;

        @ElementCollection
        Set<String> tags;
    }

    @Entity
    static class ByNumber {
        @Id
        BigDecimal id;
    }

    @Entity
    static class ByPrice {
        @Id
        @Column(precision = 9, scale = 2)
        BigDecimal id;
    }

    @Entity
    static class ByDate {
        @Id
        Date id;
    }

    @Entity
    static class ByMoment {
        @Id
        OffsetDateTime id;
    }

    record Code(String text) implements Serializable {}

    static class Codes implements AttributeConverter<Code, String> {
        @Override
        public String convertToDatabaseColumn(Code code) {
            return code == null ? null : code.text();
        }

        @Override
        public Code convertToEntityAttribute(String text) {
            return text == null ? null : new Code(text);
        }
    }

    @Embeddable
    record Line(@Convert(converter = Codes.class) Code code, LocalDate since, BigDecimal amount)
            implements Serializable {}

    @Entity
    static class ByLine {
        @EmbeddedId
        Line id;
    }

    @Embeddable
    record Mixed(Color color, Currency currency, Class<?> kind) implements Serializable {}

    @Entity
    static class ByMixed {
        @EmbeddedId
        Mixed id;
    }

    record Pair(Color color, Long owner) implements Serializable {}

    @Entity
    @IdClass(Pair.class)
    static class ByPair {
        @Id
        Color color;

        @Id
        @ManyToOne
        ByLong owner;
    }

    @Entity
    static class Hashed {
        @Id
        Long id = 7000L;

        @Override
        public boolean equals(Object other) {
            return other instanceof Hashed hashed && id.equals(hashed.id);
        }

        @Override
        public int hashCode() {
            return 31 + id.hashCode();
        }
    }

    @Embeddable
    record Link(@ManyToOne Hashed hashed, @ManyToOne ByLong plain) {}

    @Entity
    static class ByLink {
        @EmbeddedId
        Link id;
    }
}
