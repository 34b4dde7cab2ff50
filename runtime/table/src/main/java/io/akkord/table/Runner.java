package io.akkord.table;

import io.akkord.api.AkkordException;
import io.akkord.api.RemoteException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.table.query.Query;
import io.akkord.table.query.Relation;
import io.akkord.table.schema.TableException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Plans and runs the graphs of an action, and says what went wrong in them.
 *
 * @param name of the action's graph; its other graphs get names that begin with it
 */
record Runner(Session session, long partitionBytes, long resultBytes, Optional<String> name) {
    /** What the driver puts before a message, and the excerpt of a generated statement behind it. */
    private static final Pattern NOISE = Pattern.compile(
            "^(java\\.sql\\.SQLException: )+|Invalid Input Error: Attempting to execute an unsuccessful[^\\n]*\\nError: |\\s*\\nLINE \\d+:.*",
            Pattern.DOTALL);

    Runner named(Optional<String> other) {
        return new Runner(session, partitionBytes, resultBytes, other);
    }

    /** For a further graph of the same action. */
    Runner step(String step) {
        return named(name.map(first -> first + "." + step));
    }

    /** For questions that are no action. */
    Runner unnamed() {
        return named(Optional.empty());
    }

    Query plan(Relation relation) {
        return reported(
                () -> Query.plan(session, relation, partitionBytes, step("plan").name()));
    }

    <T> T compute(Task<T> task) {
        return reported(() -> name.isPresent() ? session.compute(name.get(), task) : session.compute(task));
    }

    static <T> T reported(Supplier<T> work) {
        try {
            return work.get();
        } catch (TaskFailedException failed) {
            Throwable cause = failed;
            while ((cause instanceof TaskFailedException || cause instanceof UncheckedIOException)
                    && cause.getCause() != null) {
                cause = cause.getCause();
            }
            Throwable deeper = cause instanceof TableException ? cause.getCause() : null;
            throw new TableException(messageOf(cause), deeper == null ? cause : deeper);
        }
    }

    private static String messageOf(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof SQLException) {
            return NOISE.matcher(message).replaceAll("");
        }
        return cause instanceof AkkordException || cause instanceof RemoteException ? message : cause.toString();
    }
}
