package io.akkord.stream.table;

import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.BatchingSink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.files.ParquetFormat;
import io.akkord.stream.internal.sink.Bisection;
import io.akkord.stream.internal.sink.LostBatchesException;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Appends the records of a stream to a Delta Lake table exactly once. The program and the workers need the dependency
 * {@code akkord-table-delta}, and the table is created if it does not exist.
 *
 * <p>The sink collects many micro-batches for each commit. The commit carries the stream's transaction identifier, so a
 * repeated write adds no rows. Other programs may append to the table, compact it and delete from it meanwhile. A record that
 * the table cannot hold is a poison record.
 *
 * <pre>{@code
 * record Reading(String device, Instant time, double degrees) {}
 *
 * Streams.in(akkord).json(Folder.of("readings"), Reading.class, Reading::time)
 *     .start("readings", DeltaSink.in("lake/readings", Reading.class).every(Duration.ofMinutes(1)));
 * }</pre>
 *
 * @param <R> the type of the records
 * @param folder the path or URL of the table
 * @param columns the columns of the records
 * @param partitionColumns the columns by which a new table is partitioned
 * @param addsColumns whether columns that the table lacks are added to it
 * @param interval how long records are collected for one commit
 */
public record DeltaSink<R extends Record>(
        String folder, List<Column> columns, List<String> partitionColumns, boolean addsColumns, Duration interval)
        implements StatefulSink<R>, BatchingSink<R>, FileSink {

    private static final int MOST_REJECTED = 100;
    private static final State CHECKED = new State("checked", Optional.empty(), Optional.empty());

    /** Creates a sink, checking that the interval is between zero and one day. */
    public DeltaSink {
        if (interval.isNegative() || interval.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "the interval between commits is " + interval + "; give one from zero to a day");
        }
    }

    /**
     * Returns a sink that commits about every 10 seconds while records arrive.
     *
     * @param url a path or URL that the workers allow in {@code akkord.files.allow}
     * @param type the record class, whose components are matched to the table's columns by name
     * @throws io.akkord.table.schema.TableException if {@code akkord-table-delta} is not on the class path
     */
    public static <R extends Record> DeltaSink<R> in(String url, Class<R> type) {
        DeltaWrites.load();
        return new DeltaSink<>(
                LakeSource.of(LakeSource.DELTA, List.of(url), List.of()).location(),
                TypeInference.columns(type, List.of()),
                List.of(),
                false,
                Duration.ofSeconds(5));
    }

    /**
     * Returns a copy that collects records for the given time, as {@link BatchingSink#interval()} describes. A longer
     * interval gives fewer, larger files, and zero commits each micro-batch.
     *
     * @throws IllegalArgumentException if the interval is negative or longer than a day
     */
    public DeltaSink<R> every(Duration interval) {
        return new DeltaSink<>(folder, columns, partitionColumns, addsColumns, interval);
    }

    /** Returns a copy that partitions a new table by the given columns. An existing table must have the same partitioning. */
    public DeltaSink<R> partitionBy(String... names) {
        return new DeltaSink<>(folder, columns, List.of(names), addsColumns, interval);
    }

    /** Returns a copy that adds new components of the records to the table as columns, instead of failing the stream. */
    public DeltaSink<R> mergeSchema() {
        return new DeltaSink<>(folder, columns, partitionColumns, true, interval);
    }

    @Override
    public String name() {
        return "Delta table " + folder;
    }

    /** Commits a batch. The first call creates or validates the table, even if the batch is empty. */
    @Override
    public State write(Context context, List<? extends R> records) throws IOException, SQLException {
        if (records.isEmpty() && !context.memo().isEmpty()) {
            return CHECKED;
        }
        DeltaWrites.Appender table = appender(context.batch().series(), columns);
        LostBatchesException.check(context.previous(), table.lastVersion());
        long number = context.batch().number();
        if (table.lastVersion().orElse(-1) < number && !(records.isEmpty() && table.hasTable())) {
            commit(context.batch(), table, records);
        }
        return CHECKED;
    }

    @Override
    public void write(BatchId batch, List<? extends R> records) throws IOException, SQLException {
        write(new Context(batch, Instant.EPOCH, Optional.empty(), false, ""), records);
    }

    /** Records that a former program has stored keep the columns of their own class. */
    private void commit(BatchId batch, DeltaWrites.Appender opened, List<? extends R> records)
            throws IOException, SQLException {
        List<Column> own = records.isEmpty()
                ? columns
                : TypeInference.columns(records.getFirst().getClass(), List.of());
        DeltaWrites.Appender table = own.equals(columns) ? opened : appender(batch.series(), own);
        ParquetFormat format = new ParquetFormat(own);
        try {
            table.commit(batch.number(), format.rows(records));
        } catch (SQLDataException failure) {
            Bisection.<R, SQLException>reject(records, MOST_REJECTED, some -> {
                try {
                    table.check(format.rows(some));
                    return Optional.empty();
                } catch (SQLDataException e) {
                    return Optional.of(e);
                }
            });
            throw failure;
        }
    }

    private DeltaWrites.Appender appender(String series, List<Column> given) throws IOException, SQLException {
        WriteOptions options = WriteOptions.DEFAULT
                .with(WriteOptions.Mode.APPEND, List.of(), WriteOptions.Condition.ALWAYS)
                .partitionedBy(partitionColumns);
        return DeltaWrites.load()
                .appender(folder, applicationOf(series), given, addsColumns ? options.addingColumns() : options);
    }

    private static String applicationOf(String series) {
        return "akkord-" + series;
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException, SQLException {
        return DeltaWrites.load().lastVersion(folder, applicationOf(series));
    }
}
