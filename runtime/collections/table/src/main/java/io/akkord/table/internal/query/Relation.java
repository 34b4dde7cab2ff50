package io.akkord.table.internal.query;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.plan.Layout;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** How the rows of a table come about. Rows keep their order through filters, derived columns, limits and unions. */
public sealed interface Relation {
    /** The rows of a source, as it is when a query is planned. */
    record Scan(TableSource source) implements Relation {}

    /**
     * @param partitions at least one; they run with the query, not for its plan
     * @param origins of rows that were cached
     */
    record Computed(TableFacts facts, List<Task<Partition>> partitions, List<Origin> origins) implements Relation {
        public Computed(TableFacts facts, List<Task<Partition>> partitions) {
            this(facts, partitions, List.of());
        }
    }

    /**
     * The rows of a database, which can leave out what a query does not need.
     *
     * @param narrowed makes the partitions for a selection and the numbers of the needed columns
     */
    record Narrowable(Computed whole, BiFunction<Selection, List<Integer>, List<Task<Partition>>> narrowed)
            implements Relation {}

    /**
     * One query in DuckDB's dialect.
     *
     * @param tables by the names that they have in this text
     * @param derivation present if the text lists columns of sources, which may change
     */
    record Select(
            String sql,
            Map<String, Relation> tables,
            List<Binding> bindings,
            ColumnUse columnUse,
            Optional<Derivation> derivation)
            implements Relation {
        public Select(String sql, Map<String, Relation> tables, List<Binding> bindings, ColumnUse columnUse) {
            this(sql, tables, bindings, columnUse, Optional.empty());
        }

        public Select derivedBy(Derivation step) {
            return new Select(sql, tables, bindings, columnUse, Optional.of(step));
        }

        public Select(String sql, Map<String, Relation> tables, List<Binding> bindings) {
            this(sql, tables, bindings, ColumnUse.ANY);
        }
    }

    /**
     * A query that sees one partition at a time, as the table {@code input}, and its number as {@code getvariable('partition')}.
     *
     * @param layout present if the rows only move to other partitions
     */
    record EachPartition(String sql, Relation input, Optional<Layout> layout) implements Relation {
        public EachPartition(String sql, Relation input) {
            this(sql, input, Optional.empty());
        }
    }

    /** Returns the same rows in other partitions. */
    default Relation in(Layout layout) {
        return new EachPartition("FROM input", this, Optional.of(layout));
    }

    /**
     * Returns the same rows, arranged so that a write which is partitioned by these columns makes few files of a sensible size.
     * This takes an adaptive plan. Rows that the user has just repartitioned stay as they are.
     */
    default Relation forPartitionedWrite(List<String> columns) {
        boolean isChosen = this instanceof EachPartition each && each.layout().isPresent();
        return columns.isEmpty() || isChosen ? this : in(new Layout(columns, 0, true));
    }
}
