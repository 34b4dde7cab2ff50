package io.akkord.table.internal.statement;

import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import java.util.function.Supplier;

/** What a statement leaves for its caller to show or do. */
public sealed interface StatementResult {
    /** Rows that have not been computed yet. */
    record OfRows(Table table) implements StatementResult {}

    record OfPlan(String text) implements StatementResult {}

    /** A file that has not been written yet. */
    record ToWrite(TableWriter writer, String file) implements StatementResult {}

    /** A change of a Delta Lake table that has not been made yet. Making it yields a sentence about it. */
    record ToCommit(Supplier<String> change) implements StatementResult {}

    /** The statement has changed a definition or a setting. */
    record Done() implements StatementResult {}
}
