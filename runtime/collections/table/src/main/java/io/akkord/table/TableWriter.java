package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Recorded;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.StorageAccess;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.internal.database.DatabaseWriter;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.job.FolderDestination;
import io.akkord.table.internal.job.Job;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.lakewrite.Subqueries;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.KeptPartitions;
import io.akkord.table.internal.query.Origin;
import io.akkord.table.internal.query.Outputs;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Reading;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.source.csv.CsvOutput;
import io.akkord.table.internal.value.Extent;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.write.FilePiece;
import io.akkord.table.internal.write.OutputFile;
import io.akkord.table.internal.write.PartSink;
import io.akkord.table.internal.write.SingleFile;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a table to a directory, a Delta Lake table, a database, a single file or an output stream. Obtain a writer from {@link TableActions#write}.
 *
 * <p>Files and directories are committed atomically: Akkord's readers see either the complete output or none of it,
 * even if a process crashes. Writers are immutable, so each configuration method returns a new writer.
 *
 * <pre>{@code
 * Table sales = Tables.in(akkord).csv("sales.csv");
 * sales.write().overwrite().partitionBy("city").parquet("sales-by-city");
 * long rows = sales.write().file("sales.jsonl.gz");
 * }</pre>
 */
public final class TableWriter {
    /** What makes a spreadsheet run a cell, also after spaces and in the full-width forms of East Asian text. */
    private static final String FORMULA = "^([\\t\\r\\n]|\\s*[-=+@\uff0d\uff1d\uff0b\uff20])";

    private final Table table;
    private final WriteOptions options;
    private final boolean discardsChanges;

    TableWriter(Table table, WriteOptions options, boolean discardsChanges) {
        this.table = table;
        this.options = options;
        this.discardsChanges = discardsChanges;
    }

    /**
     * Returns a writer that replaces everything at the destination, which may be the table's own source. By default, a
     * destination that is already in use is rejected. The write fails if another writer changes the destination
     * meanwhile, or if it {@linkplain #discardChanges has changed} since the table's rows were cached from it.
     *
     * <p>With {@link #partitionBy}, all subdirectories are replaced, including those for which the table has no rows.
     * To add or replace one partition of a plain directory, drop the partition columns and write to that partition's
     * subdirectory, such as {@code sales/city=Ulm}. A Delta Lake table has {@link #append} and {@link #replaceWhere}.
     */
    public TableWriter overwrite() {
        return in(Mode.OVERWRITE, List.of(), Condition.ALWAYS);
    }

    /**
     * Returns a writer that may replace a destination which has changed since the table's rows were
     * {@linkplain TableActions#cache cached} from it, as when you restore a backup. Those changes are lost. It has an effect
     * only together with {@link #overwrite}, {@link #overwriteSchema} or {@link #replaceWhere}.
     */
    public TableWriter discardChanges() {
        return new TableWriter(table, options, true);
    }

    /** Returns a writer that adds the rows to a Delta Lake table or a database table, which it creates if it is missing. */
    public TableWriter append() {
        return in(Mode.APPEND, List.of(), Condition.ALWAYS);
    }

    /**
     * Returns a writer that replaces the rows of a Delta Lake table or a database table whose keys equal those of a new
     * row, and adds the other new rows. This is also known as an upsert. The table is created if it is missing.
     *
     * <p>The write fails if two new rows have the same key, or if a key of a new row is NULL. As in SQL, each of several
     * old rows with one key is updated.
     *
     * @param key the first column of the key
     * @param more further columns of the key
     */
    public TableWriter merge(String key, String... more) {
        return in(
                Mode.MERGE,
                Names.requireDistinct(
                        Stream.concat(Stream.of(key), Stream.of(more)).toList()),
                Condition.ALWAYS);
    }

    /**
     * Returns a writer that replaces those rows of a Delta Lake table for which an SQL condition is true, such as
     * {@code day = {0}}. The write fails if a new row does not meet the condition. The table is created if it is missing.
     *
     * @param arguments the values for {@code {0}}, {@code {1}} and so on
     */
    public TableWriter replaceWhere(String condition, @Nullable Object... arguments) {
        return in(Mode.REPLACE_WHERE, List.of(), condition(table.runner, condition, arguments));
    }

    /**
     * Returns a writer that adds the columns and struct fields that a Delta Lake table lacks. They are NULL in its older
     * rows. Without this option, such a column is an error.
     */
    public TableWriter mergeSchema() {
        return with(options.addingColumns());
    }

    /**
     * Returns a writer that replaces the rows, the columns and the partitioning of a Delta Lake table. Its earlier
     * versions stay readable. By contrast, {@link #overwrite} keeps the table's columns and partitioning.
     */
    public TableWriter overwriteSchema() {
        return in(Mode.OVERWRITE_SCHEMA, List.of(), Condition.ALWAYS);
    }

    static Condition condition(Runner runner, String sql, @Nullable Object[] arguments) {
        if (arguments.length == 1 && arguments[0] instanceof Subqueries subqueries) {
            return subqueries.pending(sql, values -> condition(runner, sql, values));
        }
        Relation.Select bound =
                runner.context().withMacros(Exprs.expr(sql, arguments).sql().over(Map.of(), ColumnUse.ANY));
        return new Condition(bound.sql(), bound.bindings());
    }

    private TableWriter in(Mode mode, List<String> keys, Condition condition) {
        return with(options.with(mode, keys, condition));
    }

    private TableWriter with(WriteOptions other) {
        return new TableWriter(table, other, discardsChanges);
    }

    /**
     * Returns a writer that divides the rows into Hive-style subdirectories named {@code column=value}. The partition
     * columns are not stored in the files, and at least one other column must remain. Single-file output cannot be
     * partitioned.
     *
     * <p>When Akkord reads the directory, it restores the partition columns from the paths. Each distinct combination
     * of values needs at least one file, so choose columns with few distinct values. The rows are shuffled so that a
     * combination gets several files only if it is large, unless the last transformation was {@code repartition}.
     *
     * @param columns the partition columns, outermost directory first, replacing those of an earlier call
     * @throws TableException if a column is listed twice; a missing column is reported when the table is written
     */
    public TableWriter partitionBy(String... columns) {
        return with(options.partitionedBy(Names.requireDistinct(List.of(columns))));
    }

    /**
     * Returns a writer that protects spreadsheet users from formula injection in CSV and TSV. Strings and column names
     * that start with {@code =}, {@code +}, {@code -}, {@code @}, a tab or a line break are prefixed with an
     * apostrophe.
     *
     * <p>Programs that read the file see the apostrophe as part of the string. Numbers are unchanged, and writing any
     * other format with this option fails.
     */
    public TableWriter escapeFormulas() {
        return with(options.escapingFormulas());
    }

    /**
     * Runs the query and writes a directory with one Parquet file per partition. The workers write the files in
     * parallel, and this method blocks until the output is committed.
     *
     * <p>Parquet is the only output format that preserves all column types. To make the write resumable after a crash,
     * call {@link Table#named} before {@code write()}.
     *
     * @param folder the path or URL of the directory, which {@code akkord.files.allow} must permit on the workers
     * @return the files that were written
     * @throws TableException if the query fails, or the directory is not empty and {@link #overwrite} was not called
     * @see #file
     */
    public List<StoredFile> parquet(String folder) {
        return directory(OutputFormat.PARQUET, folder);
    }

    /**
     * Writes a directory of CSV files, each with a header row, and returns the files. See {@link #parquet} for details.
     *
     * <p>The files are comma-separated and encoded as UTF-8. CSV does not preserve all types: for example, lists and
     * structs are read back as strings.
     *
     * @param folder the path or URL of the directory, which {@code akkord.files.allow} must permit on the workers
     * @throws TableException if the query fails, or the directory is not empty and {@link #overwrite} was not called
     * @see #escapeFormulas()
     */
    public List<StoredFile> csv(String folder) {
        return directory(OutputFormat.CSV, folder);
    }

    /**
     * Writes a directory of JSON Lines files, with one object per line, and returns the files. See {@link #parquet} for
     * details.
     *
     * <p>The files have the extension {@code .jsonl}. NaN and infinities are written as strings.
     *
     * @param folder the path or URL of the directory, which {@code akkord.files.allow} must permit on the workers
     * @throws TableException if the query fails, or the directory is not empty and {@link #overwrite} was not called
     */
    public List<StoredFile> json(String folder) {
        return directory(OutputFormat.JSON, folder);
    }

    /**
     * Runs the query and commits its rows to a Delta Lake table, exactly once even if processes crash. Unless a mode such
     * as {@link #append} was chosen, the table must not exist yet. This program and the workers need the artifact
     * {@code io.akkord:akkord-table-delta}.
     *
     * <p>Columns are matched by name, and values are cast to the table's types. A value that the cast would change is an
     * error. If another writer commits a conflicting change meanwhile, this write starts again.
     *
     * @param url the path or URL of the table's directory, which {@code akkord.files.allow} must permit on the workers
     * @throws TableException if the query fails, the rows do not fit the table, or the table has a feature that Akkord
     *     cannot write
     * @see DeltaTable
     */
    public DeltaCommit delta(String url) {
        requireCurrentCaches(url);
        return noted(url, DeltaWrites.load().write(table.runner, url, table.relation, options));
    }

    /**
     * Returns a task that writes the directory once and yields its files. Blocks while the query is planned and the
     * destination is checked. See {@link TableTasks}.
     */
    @CheckReturnValue
    public Task<List<StoredFile>> task(OutputFormat format, String folder) {
        FolderDestination destination = new FolderDestination(folder, options.overwritesFiles());
        return Job.prepare(
                table.runner, destination::owns, attempt -> in(attempt).task(format, Job.begin(attempt, destination)));
    }

    private List<StoredFile> directory(OutputFormat format, String folder) {
        return noted(
                folder,
                Job.write(
                        table.runner,
                        new FolderDestination(folder, options.overwritesFiles()),
                        (attempt, output) -> attempt.compute(in(attempt).task(format, output))));
    }

    /** A workflow that does not record its collections cannot make the calls of this check. */
    private void requireCurrentCaches(String url) {
        if (options.replacesRows() && !discardsChanges && !Recorded.cannotRecordCollections()) {
            Origin.requireCurrent(table.runner, table.relation, url);
        }
    }

    private <R> R noted(String url, R result) {
        Origin.noteWrite(table.runner, url);
        return result;
    }

    private TableWriter in(Runner attempt) {
        return new TableWriter(table.in(attempt), options, discardsChanges);
    }

    /** The write has begun before the inputs are listed, so that its commit detects every change that they lack. */
    private Task<List<StoredFile>> task(OutputFormat format, OutputFolder output) {
        requireCurrentCaches(output.url());
        Query query = plan(format);
        List<String> names = Names.of(query.columns());
        List<String> keys = options.partitionColumns();
        List<String> spelled = keys.stream()
                .map(key -> names.get(Names.require(key, names, "the table")))
                .toList();
        if (spelled.size() == names.size()) {
            throw new TableException(
                    "no column is left for the files after partitioning by " + keys + "; partition by fewer columns");
        }
        PartSink sink = new PartSink(output, format, spelled);
        return OutputFolder.commit(
                Task.literal(sink.folder()), List.of(query.run(new Outputs.Folder(sink, query.columns()))));
    }

    /** Writes the rows to a table of a database that needs no login. See {@link #jdbc(String, String, JdbcOptions)}. */
    public long jdbc(String url, String name) {
        return jdbc(url, name, JdbcOptions.DEFAULT);
    }

    /**
     * Runs the query and writes its rows to a table of a PostgreSQL, MariaDB or MySQL database. The workers write in
     * parallel, and one transaction makes all rows visible, exactly once. The write waits while the database is
     * unavailable.
     *
     * <p>A missing table is created. An existing table is refused unless {@link #append}, {@link #overwrite} or
     * {@link #merge} was called, and it always keeps its definition, indexes and grants. Columns are matched by name,
     * ignoring case and underscores.
     *
     * @param url a JDBC URL without a password, which {@code akkord.files.allow} must permit on the workers
     * @param name the name of the table as it is written in the database's SQL, optionally with its schema
     * @param login the user name, and the location of the password on the workers
     * @return the number of rows written
     * @throws TableException if the query fails, the database refuses the rows, a column would round a value, or an
     *     overwrite could change another table
     * @throws IllegalArgumentException if the name is not a plain, quoted or schema-qualified SQL identifier
     */
    public long jdbc(String url, String name, JdbcOptions login) {
        return DatabaseWriter.of(url, name, login, options)
                .write(table.runner, attempt -> table.in(attempt).plan());
    }

    /**
     * Runs the query and writes a single file from this program, rather than from the workers. The
     * {@linkplain OutputFormat#ofName file extension} selects the format and the compression. A {@code .json} file
     * contains one array. The size limit of {@link #to} applies.
     *
     * <p>All output passes through this program, so prefer {@link #parquet} for large results. This method cannot be
     * combined with {@link #partitionBy}.
     *
     * @param url a path or URL that ends in {@code .parquet}, {@code .csv}, {@code .tsv}, {@code .json}, {@code .jsonl}
     *     or {@code .ndjson}; text formats may add {@code .gz}, {@code .zst}, {@code .bz2} or {@code .xz}
     * @return the number of rows written
     * @throws TableException if the file cannot be written, or exists and {@link #overwrite} was not called
     */
    public long file(String url) {
        OutputFormat format = OutputFormat.ofName(url);
        boolean isArray = StorageAccess.INSTANCE
                .withoutEnding(url)
                .toLowerCase(Locale.ROOT)
                .endsWith(".json");
        SingleFile place = new SingleFile(url, options.overwritesFiles());
        boolean isNamed = table.runner.name().isPresent();
        // A named job may find the file that it has written before.
        Recorded.value("the place of the file " + url, (isNamed ? new SingleFile(url, true) : place)::requireWritable);
        SingleFile file = place.begun();
        requireCurrentCaches(url);
        if (isNamed || Recorded.recordsCollections()) {
            // A replay repeats the calls that compute the rows, but not the writing.
            Computed rows = Job.prepare(
                    table.runner,
                    Storage.absolute(url)::equals,
                    attempt -> in(attempt)
                            .compute(format, isArray, CsvOutput.Target.FILE, KeptPartitions::fetchUnrecorded));
            return noted(url, file.reporting(() -> rows.writeTo(file::writeOnce)));
        }
        AtomicLong rows = new AtomicLong();
        file.write(out -> rows.set(
                Reading.of(table.runner, () -> compute(format, isArray, CsvOutput.Target.FILE, KeptPartitions::fetch))
                        .writeTo(content -> content.writeTo(out))));
        return noted(url, rows.get());
    }

    /**
     * Computes all rows and then writes them to an output stream as the contents of one file. Text formats are fetched
     * one partition at a time. Parquet is fetched as a single result of at most 1 TiB.
     *
     * @param format the file format; JSON is written as one object per line
     * @param out the destination, which this method does not close
     * @return the number of rows written
     * @throws IOException if writing to the stream fails
     * @throws TableException if the query fails, or {@link #partitionBy} was called
     */
    public long to(OutputFormat format, OutputStream out) throws IOException {
        return Job.read(
                        table.runner,
                        attempt -> in(attempt)
                                .compute(
                                        format,
                                        false,
                                        CsvOutput.Target.STREAM,
                                        Recorded.recordsCollections()
                                                ? KeptPartitions::fetchRecorded
                                                : KeptPartitions::fetch))
                .writeTo(content -> content.writeTo(out));
    }

    private interface Destination {
        void take(Storage.Content content) throws IOException;
    }

    /** The contents of one file, which can be written once. */
    private interface Computed {
        long writeTo(Destination destination) throws IOException;
    }

    private Computed compute(
            OutputFormat format,
            boolean isJsonArray,
            CsvOutput.Target target,
            BiFunction<KeptPartitions<FilePiece>, Integer, FilePiece> fetch) {
        if (!options.partitionColumns().isEmpty()) {
            throw new TableException("one file cannot be partitioned by " + options.partitionColumns()
                    + "; write a directory, for example with parquet(folder)");
        }
        Query query = plan(format);
        List<Task<FilePiece>> pieces = query.adapts() ? List.of() : query.partitions(new FilePiece.Writer(format));
        OutputFile file = new OutputFile(
                format,
                query.columns(),
                isJsonArray,
                options.escapesFormulas() ? CsvOutput.Target.SPREADSHEET : target);
        boolean isOnePiece = pieces.size() == 1;
        if (isOnePiece || format == OutputFormat.PARQUET) {
            FilePiece whole = table.runner.compute(
                    isOnePiece ? pieces.getFirst() : query.run(new Outputs.OneParquet(query.columns())));
            return destination -> {
                destination.take(out -> file.write(List.of(whole.bytes()::open), out, table.runner.notices()::warn));
                return whole.rows();
            };
        }
        KeptPartitions<FilePiece> stored =
                KeptPartitions.temporary(table.runner, query, new Outputs.KeptText(new FilePiece.Writer(format)));
        return destination -> {
            try {
                destination.take(out -> file.write(
                        IntStream.range(0, stored.extents().size())
                                .<CsvOutput.Bytes>mapToObj(i ->
                                        () -> fetch.apply(stored, i).bytes().open())
                                .toList(),
                        out,
                        table.runner.notices()::warn));
                return stored.extents().stream().mapToLong(Extent::rows).sum();
            } finally {
                stored.release();
            }
        };
    }

    private Query plan(OutputFormat format) {
        if (!options.escapesFormulas()) {
            return Layouts.planPartitionedWrite(table, options.partitionColumns());
        }
        if (!OutputFile.isCsv(format)) {
            throw new TableException("formulas are escaped only in CSV and TSV; leave out that option for " + format);
        }
        return Layouts.planPartitionedWrite(
                table.select(table.schema().stream().map(this::withoutFormulas).toList(), "", ColumnUse.LISTED),
                options.partitionColumns());
    }

    private Expr withoutFormulas(Column column) {
        Expr value = Exprs.col(column.name());
        if (Names.indexOf(column.name(), options.partitionColumns()) >= 0) {
            return value;
        }
        return (CsvOutput.isText(column)
                        ? Exprs.expr(
                                "regexp_replace({0}::VARCHAR, " + Sql.text(FORMULA) + ", " + Sql.text("'\\1") + ")",
                                value)
                        : value)
                .as(column.name().replaceFirst(FORMULA, "'$1"));
    }
}
