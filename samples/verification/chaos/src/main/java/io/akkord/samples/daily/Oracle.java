package io.akkord.samples.daily;

import io.akkord.samples.support.PlainDuckDb;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Lets plain DuckDB apply the confirmed jobs, and compares its table with what Akkord has read. */
final class Oracle {
    /** What a reader computes. It changes with every row and every amount. */
    static final String SUMMARY =
            "SELECT count(*) || ' ' || coalesce(sum(hash(id, day, cents) % 1000000007), 0) FROM orders";

    static final String ROWS = "SELECT id || ' ' || day || ' ' || cents FROM orders";

    /** @param tornReads those that saw no version, or an older one than the read before */
    record Verdict(int jobs, long rows, long lostRows, long doubledRows, int reads, long tornReads) {
        boolean isRight() {
            return lostRows == 0 && doubledRows == 0 && tornReads == 0;
        }
    }

    private Oracle() {}

    /** @param jobs by the versions that they have committed */
    static Verdict judge(SortedMap<Long, DailyJob> jobs, List<String> reads, List<String> rows) throws SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.execute("CREATE TABLE orders AS " + DailyJob.NO_ROWS);
            List<String> versions = new ArrayList<>(texts(plain.rows(SUMMARY)));
            for (DailyJob job : jobs.values()) {
                plain.execute(
                        job.isMerge()
                                ? "MERGE INTO orders USING (" + job.rows()
                                        + ") USING (id) WHEN MATCHED THEN UPDATE WHEN NOT MATCHED THEN INSERT"
                                : "INSERT INTO orders " + job.rows());
                versions.addAll(texts(plain.rows(SUMMARY)));
            }
            Map<String, Long> surplus = new HashMap<>();
            rows.forEach(row -> surplus.merge(row, 1L, Long::sum));
            texts(plain.rows(ROWS)).forEach(row -> surplus.merge(row, -1L, Long::sum));
            return new Verdict(
                    jobs.size(),
                    rows.size(),
                    surplus.values().stream()
                            .mapToLong(count -> Math.max(0, -count))
                            .sum(),
                    surplus.values().stream()
                            .mapToLong(count -> Math.max(0, count))
                            .sum(),
                    reads.size(),
                    torn(reads, versions));
        }
    }

    private static long torn(List<String> reads, List<String> versions) {
        long torn = 0;
        int last = 0;
        for (String read : reads) {
            int version = versions.lastIndexOf(read);
            torn += version < last ? 1 : 0;
            last = Math.max(last, version);
        }
        return torn;
    }

    private static List<String> texts(List<List<@Nullable Object>> rows) {
        return rows.stream().map(row -> String.valueOf(row.getFirst())).toList();
    }
}
