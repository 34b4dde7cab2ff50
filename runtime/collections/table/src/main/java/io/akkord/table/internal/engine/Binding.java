package io.akkord.table.internal.engine;

import java.sql.SQLException;

/** What a query names beside its tables, such as a value or a Java function: a record, as it travels. Its name follows from its content. */
public interface Binding {
    /** Makes it known to the statements of a workspace. */
    void bind(Workspace workspace) throws SQLException;
}
