package io.concord.jcache.hibernate;

import java.math.BigDecimal;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.ModelPart;

/**
 * Chooses among values that mean the same row. The long spelling is that of a database: 1.50, or a {@link Timestamp}. The short one
 * is that of most applications: 1.5, or a {@link Date}. For one id.
 */
@SuppressWarnings("JavaUtilDate") // Applications use this type.
final class IdSpelling {
    private static final int NUMBERS = 1;
    private static final int DATES = 2;

    /** The default in Hibernate's schemas. */
    private static final int DEFAULT_SCALE = 2;

    private final ModelPart columns;
    private final int shortKinds;
    private int seenKinds;
    private boolean hasChanged;

    /** Creates the long spelling. */
    IdSpelling(ModelPart columns) {
        this(columns, 0);
    }

    private IdSpelling(ModelPart columns, int shortKinds) {
        this.columns = columns;
        this.shortKinds = shortKinds;
    }

    /** Returns the shorter spellings of the values so far: at most three. */
    List<IdSpelling> shorter() {
        return seenKinds == 0
                ? List.of()
                : Stream.of(NUMBERS, DATES, NUMBERS | DATES)
                        .filter(kinds -> (kinds & seenKinds) == kinds)
                        .map(kinds -> new IdSpelling(columns, kinds))
                        .toList();
    }

    /** Returns whether a value so far came in another spelling. */
    boolean hasChanged() {
        return hasChanged;
    }

    /** Returns the value in this spelling, as far as its type allows. */
    Object of(JdbcMapping type, Object value) {
        var spelled = value;
        if (value instanceof OffsetDateTime time) {
            spelled = time.withOffsetSameInstant(ZoneOffset.UTC);
        } else if (value instanceof ZonedDateTime time) {
            spelled = time.withZoneSameInstant(ZoneOffset.UTC);
        } else if (value instanceof BigDecimal number) {
            spelled = ofNumber(number.stripTrailingZeros());
        } else if (value instanceof Date date) {
            spelled = ofDate(type, date);
        }
        hasChanged |= spelled.getClass() != value.getClass() || !Objects.equals(spelled, value);
        return spelled;
    }

    private BigDecimal ofNumber(BigDecimal shortest) {
        seenKinds |= NUMBERS;
        int[] scale = {Math.max(shortest.scale(), 0)};
        if ((shortKinds & NUMBERS) == 0) {
            columns.forEachSelectable((index, column) -> {
                if (column.getJdbcMapping().getJdbcJavaType().isInstance(shortest)) {
                    scale[0] = Math.max(scale[0], Objects.requireNonNullElse(column.getScale(), DEFAULT_SCALE));
                }
            });
        }
        // A caller may send 1E+999999999, which no column holds.
        return shortest.scale() < -Short.MAX_VALUE ? shortest : shortest.setScale(scale[0]);
    }

    private Date ofDate(JdbcMapping type, Date date) {
        long millis = date.getTime();
        Date inColumn = switch (type.getJdbcType().getJdbcTypeCode()) {
            case Types.DATE -> java.sql.Date.valueOf(new java.sql.Date(millis).toLocalDate());
            case Types.TIME ->
                new Time(Time.valueOf(new Time(millis).toLocalTime()).getTime() + Math.floorMod(millis, 1000));
            default -> date instanceof Timestamp ? date : new Timestamp(millis);
        };
        var javaType = type.getJdbcJavaType();
        if (!javaType.isInstance(inColumn) && javaType.isInstance(date)) {
            return date;
        }
        var plain = new Date(inColumn.getTime());
        var hasBoth = type.getValueConverter() == null
                && javaType.isInstance(plain)
                && !(inColumn instanceof Timestamp exact && exact.getNanos() % 1_000_000 != 0);
        seenKinds |= hasBoth ? DATES : 0;
        return (shortKinds & DATES) != 0 && hasBoth ? plain : inColumn;
    }
}
