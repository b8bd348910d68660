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
        /** The detail changes with the names, order and types of the table's columns. */
        COLUMNS,
        /** The detail is its query; empty if that is hidden. */
        VIEW,
        /** The detail is a condition that each read of the table evaluates. */
        POLICY,
        /** The detail is the table of which this one is a partition or a child. Without a schema, it is in the same one. */
        PARENT,
        /** The detail is a table that a delete from this one changes. */
        ON_DELETE,
        ON_UPDATE,
        /** The detail is code that any write to this table can run: a trigger, a rule, a default or a check. It is empty if it is hidden. */
        TRIGGER,
        /** A trigger that no insert fires. */
        UPDATE_TRIGGER,
        /** A trigger that neither an insert nor an update fires. */
        DELETE_TRIGGER,
        /** One of Concord's triggers on this table. The detail begins with its name and a space. */
        REPORTER,
        /** Concord's trigger function in its first released form, which changes {@code lastval()}. */
        OUTDATED_FUNCTION,
        /** A function or procedure. The detail is code that it runs; empty if that is hidden or in an unknown language. */
        WRITING_FUNCTION,
        /** A function that is declared not to write. That declaration is trusted for the code that cannot be read. */
        READING_FUNCTION,
        /** A function that is declared immutable. Only the tables that its code names count. */
        IMMUTABLE_FUNCTION,
        /** The name is the position of this schema in the search path of the connection that has read the catalog. */
        SEARCH_PATH,
        /** The schema for new tables. The name is the user. */
        HOME,
        /** A schema that the other facts do not cover. */
        OTHER_SCHEMA,
        NO_BACKSLASH_ESCAPES,
        /** Anything else whose change can change results. */
        VERSION
    }
}
