package io.akkord.table.internal.function;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A user's function in a query.
 *
 * @param takesNulls whether it is called where an argument is NULL
 */
public record FunctionBinding(String name, Signature signature, boolean takesNulls) implements Binding {
    @Override
    public void bind(Workspace workspace) throws SQLException {
        BoundFunction.bind(this, Optional.empty(), workspace);
    }
}
