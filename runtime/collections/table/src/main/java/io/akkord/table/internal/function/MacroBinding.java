package io.akkord.table.internal.function;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.List;

/**
 * A temporary macro of the engine.
 *
 * @param definition what follows CREATE MACRO
 * @param tables that its body may read. Each query that calls the macro has them in its WITH clause
 */
public record MacroBinding(String definition, List<TableSchema> tables) implements Binding {

    public record TableSchema(String name, List<Column> columns) {}

    /** The engine checks the body at once, so empty views stand in for the tables. No query must find these. */
    @Override
    public void bind(Workspace workspace) throws SQLException {
        for (TableSchema table : tables) {
            workspace.execute("CREATE TEMP VIEW " + Sql.name(table.name) + " AS " + Sql.empty(table.columns));
        }
        workspace.execute("CREATE TEMP MACRO " + definition);
        for (TableSchema table : tables) {
            workspace.execute("DROP VIEW " + Sql.name(table.name));
        }
    }
}
