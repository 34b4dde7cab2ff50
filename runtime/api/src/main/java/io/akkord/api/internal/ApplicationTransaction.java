package io.akkord.api.internal;

import java.sql.Connection;

/** A database transaction of the application, which takes the requests of an outbox. */
public interface ApplicationTransaction {

    /** Returns the connection that runs the transaction. */
    Connection connection();

    /** Runs an action after the commit, unless it is rolled back. Only sessions whose journal is in memory use this. */
    default void afterCommit(Runnable action) {
        throw new IllegalStateException(
                "an inline session has no database, and cannot see when this connection commits; in a test, use the connection that TestSession.track returns");
    }
}
