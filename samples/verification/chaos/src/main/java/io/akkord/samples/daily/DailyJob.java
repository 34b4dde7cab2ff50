package io.akkord.samples.daily;

import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.format.DeltaCommit;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One change of the table of orders.
 *
 * @param rows a query that Akkord and DuckDB both run
 */
record DailyJob(String name, int day, boolean isMerge, String rows) {
    static final String NO_ROWS = orders(0, 0, "0", "0", 0);

    /** Returns the jobs of each writer. */
    static List<List<DailyJob>> all(int days, int writers, int rows) {
        return IntStream.range(0, writers)
                .mapToObj(writer -> IntStream.range(0, days)
                        .boxed()
                        .flatMap(day -> of(day, writer, writers, rows))
                        .toList())
                .toList();
    }

    /** A writer appends its own orders. It then corrects some of the last two days, and some that all writers bring. */
    private static Stream<DailyJob> of(int day, int writer, int writers, int rows) {
        String id = "i * " + writers + " + " + writer;
        long end = (day + 1L) * rows;
        int corrected = writers + day * writers + writer;
        String corrections = orders(Math.max(0, end - 2L * rows), end, id, "i // " + rows, corrected)
                + " WHERE hash(i, " + day + ") % 10 = 0" + " UNION ALL "
                + orders(day * 5L, day * 5L + 10, "-1 - i", Integer.toString(day), corrected);
        String name = "day-" + day + "-writer-" + writer;
        return Stream.of(
                new DailyJob(name + "-append", day, false, orders(end - rows, end, id, "i // " + rows, writer)),
                new DailyJob(name + "-merge", day, true, corrections));
    }

    private static String orders(long from, long to, String id, String day, int salt) {
        return "SELECT (%s)::BIGINT AS id, DATE '2026-01-01' + (%s)::INTEGER AS day, (hash(i, %d) %% 100000)::BIGINT AS cents FROM range(%d, %d) t(i)"
                .formatted(id, day, salt, from, to);
    }

    /** The name makes it safe to call this again, whatever became of an earlier call. */
    DeltaCommit run(Tables tables, String url) {
        TableWriter writer = tables.sql(rows).named(name).write();
        return (isMerge ? writer.merge("id") : writer.append()).delta(url);
    }
}
