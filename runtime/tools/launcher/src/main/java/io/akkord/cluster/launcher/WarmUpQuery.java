package io.akkord.cluster.launcher;

import io.akkord.api.Session;
import io.akkord.table.Tables;
import java.nio.file.Path;

/** Loads the classes of Parquet files, joins and exchanges, which a worker needs for its first query. */
final class WarmUpQuery {
    private static final long PARTITION_BYTES = 4000;

    private WarmUpQuery() {}

    static void run(Session session, Path directory) {
        Tables tables = Tables.in(session).withPartitionBytes(PARTITION_BYTES);
        String folder = directory.resolve("parquet").toString();
        tables.sql(
                        "select i, i % 7 * 1.5 amount, 'a' || i % 3 k from range(300) t(i) union all select range, 1, 'b' from range(300)")
                .write()
                .parquet(folder);
        tables.sql("""
                        select a.k, sum(b.amount), avg(b.i), count(*) from {0} a join {0} b using (i)
                        where a.k like 'a%' and b.amount between 1 and 5 and exists (from {0} c where c.i = a.i + 1)
                        group by a.k order by 2 desc limit 5""", tables.parquet(folder)).rows();
    }
}
