package io.akkord.persistence.postgres;

import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.timeline.TimelineTable;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Selects the text of the statement that appends events. The server initializes every part of a plan for each execution,
 * so a statement has only the parts that its writes need.
 *
 * <p>The parameters are the {@link #COLUMNS} of the writes, the time, and the payloads of all writes. The result has the
 * persistence ids that were appended to. Subqueries are scalar, so that each one is a lookup by a primary key. Arrays
 * are wrapped in subqueries, because a planner that sees their lengths prefers to plan each execution again.
 *
 * @param isBatch whether each column is an array with an element for each write
 * @param begins whether any write begins its history
 * @param continues whether any write follows a stored record
 * @param timeline the only timeline in which the statement appends anything
 */
record InsertShape(boolean isBatch, boolean begins, boolean continues, Index index, OptionalLong timeline) {

    /** What the statement does about the index of graphs. */
    enum Index {
        UNCHANGED,
        /** It writes the states too, and locks the record that a write follows against pruning. */
        WRITTEN
    }

    /** The types of the columns of {@code new}. The last two give the range of the write's payloads. */
    static final List<String> COLUMNS =
            List.of("varchar", "int8", "varchar", "varchar", "varchar", "varchar", "int8", "int4", "int4");

    private static final String APPEND = """
            WITH accepted AS (
              SELECT * FROM %2$s AS new (id, first, writer, follows, graph, state, ended_millis, low, high) WHERE %3$s),
            appended AS (
              INSERT INTO %1$s.event_journal (persistence_id, sequence_number, deleted, writer, write_timestamp,
                adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
              SELECT id, first + place - 1, FALSE, writer, ?, '', %4$d, '%5$s', payload
              FROM accepted, unnest((?::bytea[])[low:high]) WITH ORDINALITY AS event (payload, place))%6$s
            SELECT id FROM accepted""";

    private static final String STATES = """
            , indexed AS (
              INSERT INTO %1$s.graph_state SELECT graph, state, ended_millis FROM accepted WHERE state <> ''
              ON CONFLICT (graph) DO UPDATE SET state = excluded.state, ended_millis = excluded.ended_millis)""";

    private static final String FOLLOWS = """
            new.follows = (SELECT old.writer FROM %1$s.event_journal AS old
              WHERE old.persistence_id = new.id AND old.sequence_number = new.first - 1 %2$s)""";

    /** The primary key is not enough, because the first events of a history may have been deleted. */
    private static final String HAS_NO_EVENTS =
            "(SELECT 1 FROM %1$s.event_journal WHERE persistence_id = new.id LIMIT 1) IS NULL";

    private static final String NAME_IS_FREE =
            " AND (SELECT 1 FROM %1$s.graph_name WHERE graph = new.graph COLLATE \"C\") IS NULL";

    String sql(String schema) {
        String writes = COLUMNS.stream()
                .map(type -> isBatch ? "(SELECT ?::" + type + "[])" : "?::" + type)
                .collect(Collectors.joining(", ", isBatch ? "unnest(" : "(SELECT ", ")"));
        String isInTimeline = timeline.isPresent()
                ? " AND " + new TimelineTable(schema).expression() + " = " + timeline.getAsLong()
                : "";
        return APPEND.formatted(
                schema,
                writes,
                condition(schema) + isInTimeline,
                JournalRecordSerializer.IDENTIFIER,
                JournalRecordSerializer.EVENT,
                index == Index.WRITTEN ? STATES.formatted(schema) : "");
    }

    private String condition(String schema) {
        String isNew = (index == Index.WRITTEN ? HAS_NO_EVENTS + NAME_IS_FREE : HAS_NO_EVENTS).formatted(schema);
        String follows = FOLLOWS.formatted(schema, index == Index.WRITTEN ? "FOR KEY SHARE" : "");
        if (begins && continues) {
            return "CASE WHEN new.first = 1 THEN " + isNew + " ELSE " + follows + " END";
        }
        return begins ? isNew : follows;
    }
}
