package io.akkord.persistence.postgres;

import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the graphs that any coordinator has changed. While nothing is committed, it reads only the {@link
 * JournalPosition}. Otherwise the new events say which graphs were written. A deletion leaves no event behind, so the
 * graphs are also divided into buckets, and a bucket is read again if its checksum is not the expected one.
 *
 * <p>Safe for use by several threads. It must not be used again after a failure.
 */
final class HistoryEnds {
    private static final int BUCKETS = 256;

    /** With more new events than this for each graph, it is cheaper to read all graphs. */
    private static final int EVENTS_A_GRAPH = 10;

    private static final String BUCKET = "(hashtext(graph) & " + (BUCKETS - 1) + ")";

    /** It changes whenever the row is written. The shift keeps the sum of a bucket within 64 bits. */
    private static final String CHECKSUM = "(hashtextextended(graph, xmin::text::bigint) >> 20)";

    private static final String KEPT = " FROM %1$s.graph_state WHERE state <> 'DELETED'";
    private static final String SUMS = "SELECT " + BUCKET + ", sum(" + CHECKSUM + ")" + KEPT + " GROUP BY 1";

    private static final String LAST_EVENT = """
            (SELECT ordering FROM %1$s.event_journal WHERE persistence_id = (? || graph) COLLATE "default"
              ORDER BY sequence_number DESC LIMIT 1)""";

    private static final String ALL = "SELECT graph, " + BUCKET + ", " + CHECKSUM + ", " + LAST_EVENT + KEPT;
    private static final String IN_BUCKETS = ALL + " AND " + BUCKET + " IN (SELECT unnest(?::int[]))";

    private static final String WRITTEN = ALL + " AND graph = ANY " + """
            (ARRAY(SELECT DISTINCT substr(persistence_id, ?) COLLATE "C" FROM %1$s.event_journal
              WHERE ordering > ? AND ordering <= ?))""";

    private static final String PREFIX = GraphHistories.idOfKey("");

    /** The last event is known by its ordering, because the next graph of a name may use the same sequence numbers. */
    private record End(String graph, int bucket, long checksum, long ordering) {}

    private final IndexTables tables;
    private final Map<String, End> known = new HashMap<>();
    private final long[] sums = new long[BUCKETS];
    private JournalPosition last = JournalPosition.START;

    /** All events up to this position have been seen. */
    private JournalPosition settled = JournalPosition.START;

    /** The position that is settled next, when its writers have ended. */
    private JournalPosition pending = JournalPosition.START;

    HistoryEnds(IndexTables tables) {
        this.tables = tables;
    }

    /** The first answer has all graphs, and so has the first one of another server. */
    synchronized IndexChanges changes(Connection connection) throws SQLException {
        JournalPosition now = JournalPosition.read(tables, connection);
        boolean isFirst = !now.server().equals(last.server());
        if (isFirst) {
            known.clear();
            Arrays.fill(sums, 0);
            settled = JournalPosition.START;
            pending = JournalPosition.START;
        }
        Set<String> changed = new HashSet<>();
        if (isFirst || !now.snapshot().equals(last.snapshot())) {
            boolean readsAll = isFirst || now.ordering() - settled.ordering() > (long) EVENTS_A_GRAPH * known.size();
            take(
                    readsAll
                            ? read(connection, ALL, PREFIX)
                            : read(
                                    connection,
                                    WRITTEN,
                                    PREFIX,
                                    PREFIX.length() + 1,
                                    settled.ordering(),
                                    now.ordering()),
                    changed);
            compareBuckets(connection, changed);
            settle(now);
        }
        last = now;
        return new IndexChanges(
                isFirst,
                changed.stream().filter(known::containsKey).toList(),
                changed.stream().filter(graph -> !known.containsKey(graph)).toList());
    }

    /** The events must have been read after the position. */
    private void settle(JournalPosition now) {
        if (pending.isSettledAt(now)) {
            settled = now.writers().isEmpty() ? now : pending;
            pending = now;
        }
    }

    private void compareBuckets(Connection connection, Set<String> changed) throws SQLException {
        long[] differences = sums.clone();
        tables.query(connection, SUMS, row -> Map.entry(row.getInt(1), row.getLong(2)))
                .forEach(sum -> differences[sum.getKey()] -= sum.getValue());
        int[] buckets = IntStream.range(0, BUCKETS)
                .filter(bucket -> differences[bucket] != 0)
                .toArray();
        if (buckets.length == 0) {
            return;
        }
        List<End> ends = read(connection, IN_BUCKETS, PREFIX, buckets);
        take(ends, changed);
        Set<End> present = Set.copyOf(ends);
        List<End> gone = known.values().stream()
                .filter(end -> differences[end.bucket()] != 0 && !present.contains(end))
                .toList();
        for (End end : gone) {
            known.remove(end.graph());
            sums[end.bucket()] -= end.checksum();
            changed.add(end.graph());
        }
    }

    private void take(List<End> ends, Set<String> changed) {
        for (End end : ends) {
            End before = known.put(end.graph(), end);
            if (!end.equals(before)) {
                sums[end.bucket()] += end.checksum() - (before == null ? 0 : before.checksum());
                changed.add(end.graph());
            }
        }
    }

    private List<End> read(Connection connection, String sql, Object... values) throws SQLException {
        return tables.query(
                connection,
                sql,
                row -> new End(row.getString(1), row.getInt(2), row.getLong(3), row.getLong(4)),
                values);
    }
}
