package io.akkord.table.internal.function;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.SqlType;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A user's function whose result type was given in SQL, because its class does not tell it.
 *
 * @param type as the user has spelled it
 */
public record DeclaredBinding(FunctionBinding function, String type) implements Binding {
    @Override
    public void bind(Workspace workspace) throws SQLException {
        String spelled = workspace
                .describe("SELECT " + Sql.cast("NULL", type))
                .getFirst()
                .type();
        BoundFunction.bind(function, Optional.of(SqlType.parse(spelled)), workspace);
    }
}
