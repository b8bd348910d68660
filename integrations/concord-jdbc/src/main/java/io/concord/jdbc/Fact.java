package io.concord.jdbc;

/**
 * One row of the queries that read a database's catalog. Names have their own case.
 *
 * @param detail see the kinds; otherwise a text that changes with the object
 */
record Fact(Kind kind, String schema, String name, String detail) {
    enum Kind {
        TABLE,
        /** A table whose changes nothing reports, such as a foreign table or a materialized view. */
        UNSEEN_TABLE,
        /** The detail is its query; empty if that is hidden. */
        VIEW,
        /** The detail is a condition that each read of the table evaluates. */
        POLICY,
        /** The detail is the table of which this one is a partition or a child. */
        PARENT,
        /** The detail is a table that a delete from this one changes. */
        ON_DELETE,
        ON_UPDATE,
        /** A write to this table runs code. */
        TRIGGER,
        /** One of Concord's triggers on this table. The detail begins with its name and a space. */
        REPORTER,
        /** Concord's trigger function in its first released form, which changes {@code lastval()}. */
        OUTDATED_FUNCTION,
        READING_FUNCTION,
        WRITING_FUNCTION,
        /** The schema for new tables. The name is the user. */
        HOME,
        /** A schema that the other facts do not cover. */
        OTHER_SCHEMA,
        NO_BACKSLASH_ESCAPES,
        /** Anything else whose change can change results. */
        VERSION
    }
}
