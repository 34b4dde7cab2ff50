package io.akkord.execution.outbox;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Function;

/** Inserts requests into the outbox through a connection of the application, which needs no privilege but INSERT. */
public final class OutboxWriter {

    /** An SQL expression that differs even between a database and its physical copy. It changes when the server restarts. */
    public static final String DATABASE =
            "current_database() || ' ' || (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint";

    private static final String INSERT =
            "INSERT INTO \"%s\".outbox (graph_key, is_signal, request) SELECT ?, ?, ? WHERE " + DATABASE + " = ?";

    private OutboxWriter() {}

    /** @param places asks a coordinator where the outbox is, with the argument true if it must not rely on its memory */
    public static void insert(
            Connection connection,
            GraphId graph,
            OutboxRequest request,
            Function<Boolean, ClientReply.OutboxPlace> places) {
        ClientReply.OutboxPlace place = places.apply(false);
        try {
            requireTransaction(connection);
            if (!"PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())
                    || !(insertAt(place, connection, graph, request)
                            || insertAt(places.apply(true), connection, graph, request))) {
                throw otherDatabase(place);
            }
        } catch (SQLException e) {
            throw explain(e, place, graph);
        }
    }

    static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "the connection is in auto-commit mode, so it has no transaction; call setAutoCommit(false) first");
        }
    }

    private static boolean insertAt(
            ClientReply.OutboxPlace place, Connection connection, GraphId graph, OutboxRequest request)
            throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(INSERT.formatted(place.schema().replace("\"", "\"\"")))) {
            insert.setString(1, graph.key());
            insert.setBoolean(2, request instanceof OutboxRequest.Signal);
            insert.setBytes(3, request.encode());
            insert.setString(4, place.database());
            return insert.executeUpdate() == 1;
        }
    }

    private static AkkordException explain(SQLException e, ClientReply.OutboxPlace place, GraphId graph) {
        AkkordException explained = switch (String.valueOf(e.getSQLState())) {
            case "42P01", "3F000" -> otherDatabase(place);
            case "42501" ->
                new GraphRejectedException(
                        "the user of this connection may not write the outbox; its owner can run: GRANT USAGE ON SCHEMA "
                                + place.schema() + " TO <user>; GRANT INSERT ON " + place.schema()
                                + ".outbox TO <user>");
            default ->
                new AkkordException(
                        "the request for graph " + graph + " could not be added to the transaction: " + e.getMessage());
        };
        explained.initCause(e);
        return explained;
    }

    private static GraphRejectedException otherDatabase(ClientReply.OutboxPlace place) {
        return new GraphRejectedException(
                "this connection does not lead to the PostgreSQL database that has the session's journal in its schema "
                        + place.schema()
                        + "; keep the journal in the application's database, with akkord.journal.postgresql.url");
    }
}
