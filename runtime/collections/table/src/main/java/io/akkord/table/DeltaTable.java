package io.akkord.table;

import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.schema.TableException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Deletes rows from a Delta Lake table and maintains its files. To add or replace rows, use {@link TableWriter#delta}.
 *
 * <p>Instances are immutable and thread-safe. Each method blocks until its change is committed, and may run while other
 * programs read and write the table. It throws a {@link TableException} if the table does not exist, or has a feature
 * that Akkord cannot write.
 *
 * <pre>{@code
 * DeltaTable orders = DeltaTable.forPath(Tables.in(akkord), "s3://lake/orders");
 * orders.delete("day < DATE '2020-01-01'");
 * orders.compact();
 * orders.vacuum();
 * }</pre>
 */
public final class DeltaTable {
    private static final long FILE_BYTES = 128L << 20;

    private final Runner runner;
    private final String url;

    private DeltaTable(Runner runner, String url) {
        this.runner = runner;
        this.url = url;
    }

    /** Returns the table in a directory, without accessing it yet. */
    public static DeltaTable forPath(Tables tables, String url) {
        return new DeltaTable(tables.delta(url).runner, url);
    }

    /**
     * Deletes the rows for which an SQL condition is true, and rewrites only the files that contain such rows.
     *
     * @param arguments the values for {@code {0}}, {@code {1}} and so on
     */
    public DeltaCommit delete(String condition, @Nullable Object... arguments) {
        return DeltaWrites.load().delete(runner, url, TableWriter.condition(runner, condition, arguments));
    }

    /**
     * Joins the small files of each partition into files of up to 128 MiB. The table keeps its rows.
     *
     * @return the commit, or an empty optional if there was nothing to join
     */
    public Optional<DeltaCommit> compact() {
        return DeltaWrites.load().compact(runner, url, FILE_BYTES);
    }

    /**
     * Deletes the data files that the table has not needed for its retention period, which is seven days unless the table
     * property {@code delta.deletedFileRetentionDuration} sets another. It also deletes expired change files, deletion
     * vectors and entries of the log.
     * Readers and writers that began within the retention period are not affected.
     *
     * @return the number of data files deleted
     */
    public long vacuum() {
        return DeltaWrites.load().vacuum(runner, url, Optional.empty(), false);
    }

    /**
     * Like {@link #vacuum()}, but keeps files for longer.
     *
     * @throws TableException if the period is shorter than that of the table
     */
    public long vacuum(Duration retention) {
        return DeltaWrites.load().vacuum(runner, url, Optional.of(retention), false);
    }

    /**
     * Like {@link #vacuum(Duration)}, but also accepts a short period, for example to erase deleted rows at once. A query
     * that began before that period may fail, and a write of Akkord starts again. The uncommitted files of other programs
     * are still kept for the table's own period.
     */
    public long forceVacuum(Duration retention) {
        return DeltaWrites.load().vacuum(runner, url, Optional.of(retention), true);
    }
}
