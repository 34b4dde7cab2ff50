package io.akkord.table;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bag;
import io.akkord.table.engine.Partition;
import io.akkord.table.format.AvroOptions;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.ExcelOptions;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.avro.AvroSource;
import io.akkord.table.internal.excel.ExcelSource;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.query.Notices;
import io.akkord.table.query.QueryLabels;
import io.akkord.table.query.RejectTables;
import io.akkord.table.query.Relation;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.csv.CsvSource;
import io.akkord.table.source.jdbc.JdbcSource;
import io.akkord.table.source.json.JsonSource;
import io.akkord.table.source.parquet.ParquetSource;
import io.akkord.table.value.GivenRows;
import io.akkord.table.value.TimeZoneBinding;
import io.akkord.table.value.TypeInference;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes tables in a session. Immutable; nothing is read until an action or a question about columns needs it. */
public final class Tables {
    private static final long PARTITION_BYTES = 64L << 20;
    private static final long RESULT_BYTES = 256L << 20;

    /** Nothing is known of a bag before it runs; one that is taken for small would be sent to every task of a join. */
    private static final long ROWS_OF_A_BAG_PARTITION = 1_000_000;

    private final Runner runner;

    private Tables(Runner runner) {
        this.runner = runner;
    }

    public static Tables in(Session session) {
        return new Tables(new Runner(
                session,
                PARTITION_BYTES,
                RESULT_BYTES,
                new Notices.Logged(),
                new RejectTables(),
                new QueryLabels(),
                SqlContext.DEFAULT,
                Optional.empty()));
    }

    /** About so many bytes of uncompressed files are read by one task. Default: 64 MiB. */
    public Tables withPartitionBytes(long bytes) {
        return new Tables(runner.sized(positive(bytes), runner.resultBytes()));
    }

    /** Rows that would take more of this program's heap at once are refused. Default: 256 MiB. */
    public Tables withResultBytes(long bytes) {
        return new Tables(runner.sized(runner.partitionBytes(), positive(bytes)));
    }

    /**
     * Tells a listener the {@linkplain Table#guesses guesses} of each plan, the number of rows that each action skips,
     * and warnings about written CSV, in the thread that has asked for it. Without a listener, they go to the {@link System.Logger} named after this class.
     */
    public Tables onGuess(Consumer<String> listener) {
        return new Tables(runner.telling(Notices.to(listener)));
    }

    /**
     * The time zone in which queries take instants apart, convert them to and from local times, and print them. An action uses the
     * zone of the table on which it is called, for all that it reads. Default: UTC.
     */
    public Tables withTimeZone(ZoneId zone) {
        if (!TimeZoneBinding.of(zone).isEmpty()) {
            new SqlResolver(runner).requireNewestVersion("a time zone");
        }
        return new Tables(runner.in(new SqlContext(zone, runner.context().macros())));
    }

    /**
     * Adds a macro for the SQL and the expressions of the tables that the result makes, or replaces the one of its name. Waits until a
     * worker has checked it.
     *
     * @param definition what follows CREATE MACRO in DuckDB, such as {@code gross(x) as x * 1.19} or {@code sales_in(c) as table from
     *     'sales.csv' where city = c}
     */
    public Tables withMacro(String definition) {
        return withMacro(definition, Map.of());
    }

    /** As {@link #withMacro(String)}, for a macro that reads tables by these names. */
    public Tables withMacro(String definition, Map<String, ? extends Table> tables) {
        SqlContext.Macro macro = new SqlResolver(runner.forStatement()).macro(definition, tables);
        return new Tables(runner.in(runner.context().with(macro)));
    }

    /** @param url of a file or a folder, or a pattern such as {@code s3://bucket/sales/2026-*.parquet} */
    public Table parquet(String url) {
        return parquet(url, ParquetOptions.defaults());
    }

    public Table parquet(String url, ParquetOptions options) {
        return from(ParquetSource.of(List.of(url), options));
    }

    /** CSV or TSV, perhaps compressed, by a URL as for {@link #parquet(String)}. How it is written is {@linkplain Table#guesses guessed}. */
    public Table csv(String url) {
        return csv(url, CsvOptions.defaults());
    }

    public Table csv(String url, CsvOptions options) {
        return from(CsvSource.of(List.of(url), options));
    }

    /** JSON or JSON Lines, as for {@link #csv(String)}. */
    public Table json(String url) {
        return json(url, JsonOptions.defaults());
    }

    public Table json(String url, JsonOptions options) {
        return from(JsonSource.of(List.of(url), options));
    }

    /** A sheet of Excel workbooks, by a URL as for {@link #parquet(String)}. Workers need {@code com.fasterxml.woodstox:woodstox-core}. */
    public Table excel(String url) {
        return excel(url, ExcelOptions.defaults());
    }

    public Table excel(String url, ExcelOptions options) {
        return from(ExcelSource.of(List.of(url), options));
    }

    /** Avro container files, by a URL as for {@link #parquet(String)}. Workers need {@code org.apache.avro:avro}. */
    public Table avro(String url) {
        return avro(url, AvroOptions.defaults());
    }

    public Table avro(String url, AvroOptions options) {
        return from(AvroSource.of(List.of(url), options));
    }

    /**
     * Reads the current version of a Delta Lake table. The workers need the artifact {@code akkord-table-delta}.
     *
     * @param url of the folder that contains {@code _delta_log}
     */
    public Table delta(String url) {
        return delta(url, TableVersion.latest());
    }

    /** As {@link #delta(String)}, for a version by its number or time. */
    public Table delta(String url, TableVersion version) {
        return from(LakeSource.of(LakeSource.DELTA, List.of(url), version.given()));
    }

    /**
     * Reads the current snapshot of an Apache Iceberg table. The workers need the artifact {@code akkord-table-iceberg}.
     *
     * @param url of the table's folder, or of one of its {@code metadata.json} files
     */
    public Table iceberg(String url) {
        return iceberg(url, TableVersion.latest());
    }

    /** As {@link #iceberg(String)}, for any version. */
    public Table iceberg(String url, TableVersion version) {
        return from(LakeSource.of(LakeSource.ICEBERG, List.of(url), version.given()));
    }

    /** The rows of a query to a database, whose driver the workers have. Waits until one has asked for the columns. */
    public Table jdbc(String url, String query) {
        return jdbc(url, query, JdbcOptions.defaults());
    }

    public Table jdbc(String url, String query, JdbcOptions options) {
        return new Table(runner, Runner.reported(() -> JdbcSource.relation(runner.session(), url, query, options)));
    }

    /** The rows of any source. */
    public Table from(TableSource source) {
        return new Table(runner, new Relation.Scan(source));
    }

    /** For libraries: the rows that tasks give, which run with each query. */
    public Table from(TableFacts facts, List<Task<Partition>> partitions) {
        return new Table(runner, new Relation.Computed(facts, partitions));
    }

    /** A row for each record, and a column for each component. The records are read now, and travel with each query. */
    public Table of(List<? extends Record> records) {
        if (records.isEmpty()) {
            throw new TableException(
                    "an empty list does not tell its columns; give the class too: of(records, Sale.class)");
        }
        return given(records, records.get(0).getClass());
    }

    /** As {@link #of(List)}, for a list that may be empty. */
    public <R extends Record> Table of(List<R> records, Class<R> type) {
        return given(records, type);
    }

    /** The records of a bag, which is computed with each query. Decimals get nine places and times microseconds; finer ones are refused. */
    public <R extends Record> Table of(Bag<R> bag, Class<R> type) {
        List<Column> columns = TypeInference.columns(type, List.of());
        List<Task<Partition>> partitions = bag.partitions().stream()
                .map(records -> Task.combine(GivenRows::stored, Task.literal(columns), records))
                .toList();
        return partitions.isEmpty()
                ? given(List.of(), type)
                : computed(type, columns, partitions.size() * ROWS_OF_A_BAG_PARTITION, partitions);
    }

    private Table given(List<?> records, Class<?> type) {
        List<Column> columns = TypeInference.columns(type, records);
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
     * A query in DuckDB's dialect. It may name files, as in {@code from 'sales/*.csv'}. Waits until a worker has parsed it.
     * If a PIVOT does not list its values, a query for them runs now.
     *
     * @param arguments stand where the text has {@code {0}}, {@code {1}} and so on, outside of strings and comments: tables,
     *     expressions, Java functions, or values, which never become part of the text
     */
    public Table sql(String text, @Nullable Object... arguments) {
        return sql(text, Map.of(), arguments);
    }

    /** As {@link #sql(String, Object...)}, and knows tables by names. Those that the text does not mention are not looked at. */
    public Table sql(String text, Map<String, ? extends Table> tables, @Nullable Object... arguments) {
        return new SqlResolver(runner.forStatement()).query(text, tables, arguments);
    }

    /**
     * A function for queries, which travels as any {@link io.akkord.api.Operation} does. Waits until a worker has looked at it.
     *
     * @param parameter Boolean, Integer, Long, Double, String, an enum, BigInteger, BigDecimal, LocalDate, LocalDateTime or Instant
     * @param result what a record's component may be; a record is a struct, an array a list, and null NULL
     */
    public <A, R> JavaFunction function(Class<A> parameter, Class<R> result, Operation1<A, R> function) {
        return JavaFunction.of(runner, function, result, parameter);
    }

    /** As {@link #function(Class, Class, Operation1)}, of two arguments. */
    public <A, B, R> JavaFunction function(
            Class<A> first, Class<B> second, Class<R> result, Operation2<A, B, R> function) {
        return JavaFunction.of(runner, function, result, first, second);
    }

    /** As {@link #function(Class, Class, Operation1)}, of three arguments. */
    public <A, B, C, R> JavaFunction function(
            Class<A> first, Class<B> second, Class<C> third, Class<R> result, Operation3<A, B, C, R> function) {
        return JavaFunction.of(runner, function, result, first, second, third);
    }

    private static long positive(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the size is " + bytes + " bytes; give at least 1");
        }
        return bytes;
    }
}
