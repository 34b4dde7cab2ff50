package io.akkord.table;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bag;
import io.akkord.table.format.AvroOptions;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.ExcelOptions;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.avro.AvroSource;
import io.akkord.table.internal.convert.InferredRows;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.excel.ExcelSource;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.query.QueryLabels;
import io.akkord.table.internal.query.RejectTables;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.query.SqlContext;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.jdbc.JdbcSource;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@linkplain Table tables} from files, databases, Java records and SQL. This class is the entry point of the
 * table API.
 *
 * <p>Instances are immutable, and each configuration method returns a new instance. Files are not read until an action
 * runs or a method needs their columns. The workers open the files with their own credentials, within the locations
 * that {@code akkord.files.allow} permits.
 *
 * <pre>{@code
 * Tables tables = Tables.in(akkord);
 * Table sales = tables.parquet("s3://shop/sales");
 * tables.sql("select city, sum(price) from {0} group by city", sales).show();
 * }</pre>
 */
public final class Tables {
    private static final long PARTITION_BYTES = 64L << 20;
    private static final long RESULT_BYTES = 256L << 20;

    /** Nothing is known of a bag before it runs; one that is taken for small would be sent to every task of a join. */
    private static final long ROWS_OF_A_BAG_PARTITION = 1_000_000;

    private final Runner runner;

    private Tables(Runner runner) {
        this.runner = runner;
    }

    /** Returns a factory with default settings whose queries run in the given session. */
    public static Tables in(Session session) {
        return new Tables(new Runner(
                session,
                PARTITION_BYTES,
                RESULT_BYTES,
                new Notices.Logged(),
                new RejectTables(),
                new QueryLabels(),
                SqlContext.DEFAULT,
                Optional.empty(),
                false,
                false,
                Optional.empty()));
    }

    /**
     * Returns a copy in which each task reads about the given number of uncompressed bytes. Smaller partitions increase
     * parallelism. The default is 64 MiB.
     *
     * <p>Parquet files are split at row groups, and text files at row boundaries. A compressed text file or a single
     * JSON array is read by one task regardless of this setting.
     *
     * @param bytes the target partition size for tables that the returned instance creates
     * @throws IllegalArgumentException if the size is not positive
     */
    public Tables withPartitionBytes(long bytes) {
        return new Tables(runner.sized(positive(bytes), runner.resultBytes()));
    }

    /**
     * Returns a copy with another limit on the heap that a collected result may occupy in this program. Larger results
     * are rejected. The default is 256 MiB.
     *
     * @param bytes the limit for actions such as {@link TableActions#rows()} and {@link TableActions#toList}
     * @throws IllegalArgumentException if the size is not positive
     * @see TableActions#stream()
     */
    public Tables withResultBytes(long bytes) {
        return new Tables(runner.sized(runner.partitionBytes(), positive(bytes)));
    }

    /**
     * Returns a copy that sends notices to a listener instead of the {@link System.Logger} named after this class. The
     * listener receives the {@linkplain Table#guesses guesses} of each plan, the number of rows that each action skips,
     * and warnings about CSV output. It runs in the thread that called the action.
     */
    public Tables onGuess(Consumer<String> listener) {
        return new Tables(runner.telling(Notices.to(listener)));
    }

    /**
     * Returns a copy whose queries use the given time zone to extract date parts from instants, convert local times and
     * print instants. The default is UTC. An action applies the zone of the table on which it is called to all of its
     * inputs.
     */
    public Tables withTimeZone(ZoneId zone) {
        return new Tables(runner.in(new SqlContext(zone, runner.context().macros())));
    }

    /**
     * Returns a copy with a SQL macro, which its queries and expressions can call. An existing macro of the same name
     * is replaced. Blocks until a worker has validated the definition.
     *
     * @param definition the text after {@code CREATE MACRO} in DuckDB, such as {@code gross(x) as x * 1.19} or
     *     {@code sales_in(c) as table from 'sales.csv' where city = c}
     */
    public Tables withMacro(String definition) {
        return withMacro(definition, Map.of());
    }

    /**
     * Adds a macro like {@link #withMacro(String)}, and lets its definition refer to the given tables by their map
     * keys.
     */
    public Tables withMacro(String definition, Map<String, ? extends Table> tables) {
        SqlContext.Macro macro = new SqlResolver(runner.forStatement()).macro(definition, tables);
        return new Tables(runner.in(runner.context().with(macro)));
    }

    /**
     * Returns a lazy table that reads Parquet files. Queries fetch only the columns they need and skip row groups that
     * cannot match their filters.
     *
     * <p>The columns of several files are matched by name, and directories named {@code key=value} below the given
     * location become columns. By default, the query fails if two files have different columns. A query also fails if a
     * file is truncated or encrypted, or changes after planning.
     *
     * <pre>{@code
     * Tables.in(akkord).parquet("s3://shop/sales").where("year = {0}", 2026).select("city").show();
     * }</pre>
     *
     * @param url the path or URL of a file or directory, or a pattern such as {@code s3://bucket/sales/2026-*.parquet}
     * @see TableWriter#parquet
     */
    public Table parquet(String url) {
        return parquet(url, ParquetOptions.DEFAULT);
    }

    /**
     * Reads Parquet files like {@link #parquet(String)}, with the given options.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     * @param options settings such as column casts and Hive partitioning, derived from
     *     {@link ParquetOptions#DEFAULT}
     */
    public Table parquet(String url, ParquetOptions options) {
        return from(ParquetSource.of(List.of(url), options));
    }

    /**
     * Returns a lazy table that reads CSV or TSV files, which may be compressed.
     *
     * <p>Akkord infers the delimiter, header, encoding and column types from a sample, and {@link Table#guesses} lists
     * its assumptions. If the sample is ambiguous, or a needed value does not fit its column, the query fails and
     * suggests an option. Set options with {@link #csv(String, CsvOptions)}.
     *
     * <p>The sample has 20,000 rows or 4 MiB from the start of up to 32 files. An empty cell is NULL, and values that a
     * numeric type would alter, such as {@code 007}, remain strings. The columns of several files are matched by name.
     * A compressed file is read by a single task.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     */
    public Table csv(String url) {
        return csv(url, CsvOptions.DEFAULT);
    }

    /**
     * Reads CSV or TSV files like {@link #csv(String)}. The given options override automatic detection.
     *
     * <pre>{@code
     * CsvOptions options = CsvOptions.DEFAULT.withDelim(';').withTypes(Map.of("zip", "VARCHAR"));
     * Tables.in(akkord).csv("deliveries.csv", options).show();
     * }</pre>
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     * @param options settings derived from {@link CsvOptions#DEFAULT}; unset properties are still detected
     */
    public Table csv(String url, CsvOptions options) {
        return from(CsvSource.of(List.of(url), options));
    }

    /**
     * Returns a lazy table that reads JSON or JSON Lines files, which may be compressed. The columns and their types
     * are inferred from a sample.
     *
     * <p>Each field becomes a column, which is NULL in rows that lack the field. Nested objects become structs, and
     * arrays become lists. A field that is absent from the sample fails any query whose result would include it. A file
     * that is compressed or consists of one array is read by a single task.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     * @see io.akkord.table.format.TextOptions#withSampleSize
     */
    public Table json(String url) {
        return json(url, JsonOptions.DEFAULT);
    }

    /**
     * Reads JSON files like {@link #json(String)}, with the given options.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     * @param options settings such as column types and the sample size, derived from {@link JsonOptions#DEFAULT}
     */
    public Table json(String url, JsonOptions options) {
        return from(JsonSource.of(List.of(url), options));
    }

    /**
     * Returns a lazy table that reads the first visible sheet of each Excel workbook. The workers need
     * {@code com.fasterxml.woodstox:woodstox-core}.
     *
     * <p>The formats {@code .xlsx} and {@code .xlsm} are supported. Formulas are not evaluated, and yield the result
     * that was saved in the workbook. Each action reads every sheet twice, first to infer the types, so convert a large
     * workbook to Parquet if you query it often.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     */
    public Table excel(String url) {
        return excel(url, ExcelOptions.DEFAULT);
    }

    /** Reads workbooks like {@link #excel(String)}, with options such as the sheet and the cell range. */
    public Table excel(String url, ExcelOptions options) {
        return from(ExcelSource.of(List.of(url), options));
    }

    /**
     * Returns a lazy table that reads Avro container files. The workers need {@code org.apache.avro:avro}.
     *
     * <p>The fields of the top-level record become columns, and large files are split into partitions at block
     * boundaries. Recursive records are not supported, so read such files as a {@link Bag}.
     *
     * @param url the path or URL of a file or directory, or a pattern with wildcards
     */
    public Table avro(String url) {
        return avro(url, AvroOptions.DEFAULT);
    }

    /** Reads Avro files like {@link #avro(String)}, with the given options. */
    public Table avro(String url, AvroOptions options) {
        return from(AvroSource.of(List.of(url), options));
    }

    /**
     * Returns a lazy table that reads the current version of a Delta Lake table. The workers need the artifact
     * {@code akkord-table-delta}.
     *
     * @param url the path or URL of the directory that contains {@code _delta_log}
     */
    public Table delta(String url) {
        return delta(url, TableVersion.latest());
    }

    /** Reads a Delta Lake table like {@link #delta(String)}, at a version selected by number or time. */
    public Table delta(String url, TableVersion version) {
        return from(LakeSource.of(LakeSource.DELTA, List.of(url), version.given()));
    }

    /**
     * Returns a lazy table that reads the current snapshot of an Apache Iceberg table. The workers need the artifact
     * {@code akkord-table-iceberg}.
     *
     * @param url the path or URL of the table's directory, or of one of its {@code metadata.json} files
     */
    public Table iceberg(String url) {
        return iceberg(url, TableVersion.latest());
    }

    /** Reads an Iceberg table like {@link #iceberg(String)}, at the given version, snapshot, branch or tag. */
    public Table iceberg(String url, TableVersion version) {
        return from(LakeSource.of(LakeSource.ICEBERG, List.of(url), version.given()));
    }

    /**
     * Returns a table with the result of a database query, which runs once per action. Blocks until a worker has
     * retrieved the column types. The workers need the JDBC driver, and {@code akkord.files.allow} must permit the URL.
     *
     * <p>The query runs in read-only mode, and Akkord pushes the column selection and supported filters down to the
     * database. The rows are stored durably, so an action that resumes after a crash sees the same rows. Types without
     * a counterpart, such as arrays and {@code jsonb}, are read as strings.
     *
     * @param url a JDBC URL without a password
     * @param query a query in the database's own SQL dialect
     * @see JdbcOptions#withSplitBy
     */
    public Table jdbc(String url, String query) {
        return jdbc(url, query, JdbcOptions.DEFAULT);
    }

    /**
     * Reads a database query like {@link #jdbc(String, String)}, with options for credentials, parallel reading and
     * pushdown.
     */
    public Table jdbc(String url, String query, JdbcOptions options) {
        return new Table(runner, Runner.reported(() -> JdbcSource.relation(runner.session(), url, query, options)));
    }

    /** Returns a lazy table that reads a custom source. */
    Table from(TableSource source) {
        return new Table(runner, new Relation.Scan(source));
    }

    /**
     * Returns a table whose partitions are produced by tasks, which run as part of each query.
     *
     * @param facts the columns and size estimates for the query planner
     */
    Table from(TableFacts facts, List<Task<Partition>> partitions) {
        return new Table(runner, new Relation.Computed(facts, partitions));
    }

    /**
     * Returns a table with one row per record and one column per record component. The records are read immediately and
     * sent to the workers with each query.
     *
     * <pre>{@code
     * record City(String name, String state) {}
     *
     * Table cities = Tables.in(akkord).of(List.of(new City("Bonn", "NW"), new City("Ulm", "BW")));
     * }</pre>
     *
     * @param records the rows; the class of the first record determines the columns. The columns of {@link Row}s are
     *     inferred as by {@link #ofMaps}
     * @throws TableException if the list is empty; use {@link #of(List, Class)} in that case
     */
    public Table of(List<? extends Record> records) {
        if (records.isEmpty()) {
            throw new TableException(
                    "columns cannot be inferred from an empty list; pass the class too: of(records, Sale.class)");
        }
        return given(records, records.getFirst().getClass());
    }

    /**
     * Creates a table like {@link #of(List)}, but takes the columns from the record class, so the list may be empty.
     */
    public <R extends Record> Table of(List<R> records, Class<R> type) {
        return given(records, type);
    }

    /**
     * Returns a table with one row per map and one column per key. A missing key is NULL.
     *
     * <p>Each column gets the narrowest type that holds all its values. The columns appear in the order of the maps if
     * these are linked or sorted, and in alphabetical order otherwise.
     *
     * <pre>{@code
     * Table cities = Tables.in(akkord).ofMaps(List.of(Map.of("name", "Bonn", "people", 335_000), Map.of("name", "Ulm")));
     * }</pre>
     *
     * @throws TableException if no map has a key, or the values of a column have no common type
     */
    public Table ofMaps(List<? extends Map<String, ?>> rows) {
        return inferred(rows, Map.class);
    }

    /**
     * Returns a table with the elements of a bag, and infers its columns as {@link #ofMaps} does. The elements may be
     * {@link Row}s, maps, or records such as pairs. Any other element becomes a row with the single column {@code value}.
     *
     * <p>This method computes the bag immediately to look at all its values, and each query computes it again. Use
     * {@link #of(Bag, Class)} with a record class to avoid the first computation.
     *
     * @throws TableException if the bag is empty, or the values of a column have no common type
     */
    public Table of(Bag<?> bag) {
        return inferred(bag);
    }

    private <T> Table inferred(Bag<T> bag) {
        InferredRows found = runner.compute(runner.labels().step("plan"), InferredRows.ofPartitions(bag.partitions()));
        List<Column> columns = found.checkedColumns();
        return computed(
                Bag.class,
                columns,
                found.count(),
                bag.partitions().stream()
                        .map(rows -> Task.combine(InferredRows::stored, Task.literal(columns), rows))
                        .toList());
    }

    private Table inferred(List<?> rows, Class<?> type) {
        List<Column> columns = InferredRows.of(rows).checkedColumns();
        return given(InferredRows.cells(columns, rows), type, columns);
    }

    /**
     * Returns a table with the records of a bag, which is recomputed for each query. Decimals are stored with nine
     * decimal places and times with microsecond precision. More precise values are rejected.
     *
     * <p>The planner cannot know the size of a bag, and assumes one million rows per partition when it plans a join.
     *
     * @param bag the rows; each partition of the bag becomes a partition of the table
     * @param type the record class, whose components become the columns. For {@link Row} and generic records, this
     *     method is equivalent to {@link #of(Bag)}
     * @see TableActions#toBag
     */
    public <R extends Record> Table of(Bag<R> bag, Class<R> type) {
        if (InferredRows.needsValues(type)) {
            return inferred(bag);
        }
        List<Column> columns = TypeInference.columns(type, List.of());
        List<Task<Partition>> partitions = bag.partitions().stream()
                .map(records -> Task.combine(GivenRows::stored, Task.literal(columns), records))
                .toList();
        return partitions.isEmpty()
                ? given(List.of(), type)
                : computed(type, columns, partitions.size() * ROWS_OF_A_BAG_PARTITION, partitions);
    }

    private Table given(List<?> records, Class<?> type) {
        return type == Row.class ? inferred(records, type) : given(records, type, TypeInference.columns(type, records));
    }

    private Table given(List<?> records, Class<?> type, List<Column> columns) {
        return computed(
                type,
                columns,
                records.size(),
                GivenRows.of(records, columns, runner.partitionBytes()).stream()
                        .map(Task::<Partition>literal)
                        .toList());
    }

    private Table computed(Class<?> type, List<Column> columns, long rows, List<Task<Partition>> partitions) {
        TableFacts facts =
                new TableFacts("records of " + type.getSimpleName(), columns, rows, List.of(), true, List.of());
        return from(facts, partitions);
    }

    /**
     * Returns a lazy table for a SQL query in DuckDB's dialect. The query can read files directly, as in
     * {@code from 'sales.csv'}.
     *
     * <p>The placeholders {@code {0}}, {@code {1}} and so on refer to the arguments, except inside string literals and
     * comments. Values are bound as parameters, so they cannot inject SQL. This method blocks until a worker has parsed
     * the query. If a {@code PIVOT} does not list its values, this method also runs a query to find them.
     *
     * <pre>{@code
     * Tables tables = Tables.in(akkord);
     * Table sales = tables.csv("sales.csv");
     * tables.sql("select item, price from {0} where city = {1}", sales, "Berlin").show();
     * }</pre>
     *
     * @param text exactly one query
     * @param arguments tables, expressions, Java functions or values
     * @throws TableException if the query cannot be parsed, or the placeholders do not match the arguments
     */
    public Table sql(String text, @Nullable Object... arguments) {
        return sql(text, Map.of(), arguments);
    }

    /**
     * Creates a query like {@link #sql(String, Object...)}, and lets it refer to the given tables by their map keys.
     * Tables that the query does not mention are not inspected.
     *
     * <pre>{@code
     * Tables tables = Tables.in(akkord);
     * Table sales = tables.csv("sales.csv");
     * tables.sql("from sales where price > {0}", Map.of("sales", sales), 3).show();
     * }</pre>
     *
     * @param text exactly one query
     * @param tables the tables by name; the names apply only to this query
     * @param arguments tables, expressions, Java functions or values for the placeholders
     * @throws TableException if the query cannot be parsed, or the placeholders do not match the arguments
     */
    public Table sql(String text, Map<String, ? extends Table> tables, @Nullable Object... arguments) {
        return new SqlResolver(runner.forStatement()).query(text, tables, arguments);
    }

    /**
     * Creates a user-defined function with one parameter. The function must be pure, and is sent to the workers like
     * any {@link io.akkord.api.Operation}. Blocks until a worker has inspected it. See {@link JavaFunction} for an
     * example.
     *
     * <p>By default, a NULL argument produces NULL without a call to the function. An exception from the function
     * becomes the cause of the query's {@link TableException}.
     *
     * @param parameter Boolean, Integer, Long, Double, String, an enum, BigInteger, BigDecimal, LocalDate,
     *     LocalDateTime, Instant or {@code byte[]}; {@code List} or an array for a list; {@code Map} for a map; or
     *     {@link Row} or a record for a {@linkplain Exprs#struct struct}
     * @param result any type supported as a record component; a record becomes a struct, an array becomes a list, and
     *     {@code null} becomes NULL. {@code List}, {@code Map} and {@link Row} need {@link JavaFunction#returning}
     * @param function computes the result for one row
     * @see JavaFunction#takingNulls()
     */
    public <A, R> JavaFunction function(Class<A> parameter, Class<R> result, Operation1<A, R> function) {
        return JavaFunction.of(runner, function, result, parameter);
    }

    /** Creates a user-defined function with two parameters. See {@link #function(Class, Class, Operation1)}. */
    public <A, B, R> JavaFunction function(
            Class<A> first, Class<B> second, Class<R> result, Operation2<A, B, R> function) {
        return JavaFunction.of(runner, function, result, first, second);
    }

    /** Creates a user-defined function with three parameters. See {@link #function(Class, Class, Operation1)}. */
    public <A, B, C, R> JavaFunction function(
            Class<A> first, Class<B> second, Class<C> third, Class<R> result, Operation3<A, B, C, R> function) {
        return JavaFunction.of(runner, function, result, first, second, third);
    }

    private static long positive(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the size is " + bytes + " bytes; it must be at least 1");
        }
        return bytes;
    }
}
