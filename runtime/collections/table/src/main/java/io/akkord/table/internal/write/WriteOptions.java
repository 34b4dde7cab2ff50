package io.akkord.table.internal.write;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.schema.TableException;
import java.util.EnumSet;
import java.util.List;

/**
 * What the methods of a table's writer have chosen.
 *
 * @param keys the columns that identify a row in a merge
 * @param condition which rows are replaced
 * @param addsColumns whether columns that the destination lacks are added to it
 */
public record WriteOptions(
        Mode mode,
        List<String> keys,
        Condition condition,
        List<String> partitionColumns,
        boolean addsColumns,
        boolean escapesFormulas) {
    public static final WriteOptions DEFAULT =
            new WriteOptions(Mode.CREATE, List.of(), Condition.ALWAYS, List.of(), false, false);

    /** What happens to the rows that the destination already has. */
    public enum Mode {
        CREATE("write()"),
        APPEND("append()"),
        OVERWRITE("overwrite()"),
        OVERWRITE_SCHEMA("overwriteSchema()"),
        REPLACE_WHERE("replaceWhere(condition)"),
        MERGE("merge(keys)");

        private final String method;

        Mode(String method) {
            this.method = method;
        }

        /** The call that chooses this mode, for messages. */
        public String method() {
            return method;
        }
    }

    /** An SQL condition, with the values and functions that it names. */
    public record Condition(String sql, List<Binding> bindings) {
        public static final Condition ALWAYS = new Condition("true", List.of());
    }

    public WriteOptions with(Mode chosen, List<String> mergeKeys, Condition replaced) {
        if (EnumSet.of(mode, chosen).equals(EnumSet.of(Mode.OVERWRITE, Mode.OVERWRITE_SCHEMA))) {
            return new WriteOptions(
                    Mode.OVERWRITE_SCHEMA, keys, condition, partitionColumns, addsColumns, escapesFormulas);
        }
        if (mode != Mode.CREATE && mode != chosen) {
            throw new TableException(chosen.method + " cannot be combined with " + mode.method + "; call one of them");
        }
        return new WriteOptions(chosen, mergeKeys, replaced, partitionColumns, addsColumns, escapesFormulas);
    }

    public WriteOptions partitionedBy(List<String> columns) {
        return new WriteOptions(mode, keys, condition, columns, addsColumns, escapesFormulas);
    }

    public WriteOptions addingColumns() {
        return new WriteOptions(mode, keys, condition, partitionColumns, true, escapesFormulas);
    }

    public WriteOptions escapingFormulas() {
        return new WriteOptions(mode, keys, condition, partitionColumns, addsColumns, true);
    }

    /** Whether plain files replace what is there. Throws if an option needs a table with a log. */
    public boolean overwritesFiles() {
        if (addsColumns || (mode != Mode.CREATE && mode != Mode.OVERWRITE)) {
            throw new TableException("plain files do not support " + (addsColumns ? "mergeSchema()" : mode.method)
                    + "; write a Delta Lake table with delta(url)");
        }
        return mode == Mode.OVERWRITE;
    }

    /** Whether the write removes rows that it does not name by their keys. */
    public boolean replacesRows() {
        return mode == Mode.OVERWRITE || mode == Mode.OVERWRITE_SCHEMA || mode == Mode.REPLACE_WHERE;
    }
}
