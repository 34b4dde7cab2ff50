package io.akkord.table;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.table.engine.Binding;
import io.akkord.table.engine.Partition;
import io.akkord.table.engine.Sql;
import io.akkord.table.query.Relation;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.Source;
import io.akkord.table.source.TableFacts;
import io.akkord.table.value.GivenRows;
import io.akkord.table.value.Parameter;
import io.akkord.table.value.TypeInference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes tables in a session. Immutable; nothing is read until an action or a question about columns needs it. */
public final class Tables {
    private static final long PARTITION_BYTES = 64L << 20;
    private static final long RESULT_BYTES = 256L << 20;

    private final Runner runner;

    private Tables(Runner runner) {
        this.runner = runner;
    }

    public static Tables in(Session session) {
        return new Tables(new Runner(session, PARTITION_BYTES, RESULT_BYTES, Optional.empty()));
    }

    /** About so many bytes of uncompressed files are read by one task. Default: 64 MiB. */
    public Tables withPartitionBytes(long bytes) {
        return new Tables(new Runner(runner.session(), positive(bytes), runner.resultBytes(), runner.name()));
    }

    /** Rows that would take more of this program's heap at once are refused. Default: 256 MiB. */
    public Tables withResultBytes(long bytes) {
        return new Tables(new Runner(runner.session(), runner.partitionBytes(), positive(bytes), runner.name()));
    }

    /** The rows of any source. */
    public Table from(Source source) {
        return new Table(runner, new Relation.Scan(source));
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
        return new Table(runner, new Relation.Computed(facts, partitions));
    }

    /**
     * A query in DuckDB's dialect. It may name files, as in {@code from 'sales/*.csv'}.
     *
     * @param arguments stand where the text has {@code {0}}, {@code {1}} and so on, outside of strings and comments: tables,
     *     expressions, Java functions, or values, which never become part of the text
     */
    public Table sql(String text, @Nullable Object... arguments) {
        return sql(text, Map.of(), arguments);
    }

    /** A query that knows tables by names. */
    public Table sql(String text, Map<String, Table> tables) {
        return sql(text, tables, new Object[0]);
    }

    private Table sql(String text, Map<String, Table> tables, @Nullable Object[] arguments) {
        Map<String, Relation> inputs = new TreeMap<>();
        tables.forEach((name, table) -> inputs.put(name, table.relation));
        List<String> filled = new ArrayList<>();
        List<Binding> bindings = new ArrayList<>();
        for (Object argument : arguments) {
            if (argument instanceof Table table) {
                inputs.put("{" + filled.size() + "}", table.relation);
                filled.add(Sql.name("{" + filled.size() + "}"));
            } else if (argument == null) {
                filled.add("NULL");
            } else {
                bindings.add(Parameter.of(argument));
                filled.add(Parameter.of(argument).sql());
            }
        }
        return new Table(
                runner, new Relation.Select(SqlText.fill(SqlText.single(text), filled), inputs, List.copyOf(bindings)));
    }

    private static long positive(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the size is " + bytes + " bytes; give at least 1");
        }
        return bytes;
    }
}
