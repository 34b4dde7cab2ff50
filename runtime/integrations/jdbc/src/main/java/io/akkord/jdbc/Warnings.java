package io.akkord.jdbc;

import io.akkord.api.internal.TaskLocals;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The guesses about files and the reports of skipped rows, for a statement or a connection. */
final class Warnings {
    private static final ScopedValue<Warnings> COLLECTING = ScopedValue.newInstance();

    private final Set<String> texts = new HashSet<>();
    private @Nullable SQLWarning first;

    /** Tables report in the thread that runs the statement. */
    static void report(String text) {
        Optional.ofNullable(TaskLocals.valueOf(COLLECTING)).ifPresent(warnings -> warnings.add(text));
    }

    <R> R collectDuring(Cancellation.Work<R> work) throws SQLException {
        return ScopedValue.where(COLLECTING, this).call(work::run);
    }

    synchronized void add(String text) {
        if (!texts.add(text)) {
            return;
        }
        SQLWarning warning = new SQLWarning(text, "01000");
        // Some tools print the stack trace, which says nothing about the files.
        warning.setStackTrace(new StackTraceElement[0]);
        if (first == null) {
            first = warning;
        } else {
            first.setNextWarning(warning);
        }
    }

    synchronized void clear() {
        texts.clear();
        first = null;
    }

    synchronized @Nullable SQLWarning chain() {
        return first;
    }
}
