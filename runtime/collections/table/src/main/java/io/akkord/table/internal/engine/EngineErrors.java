package io.akkord.table.internal.engine;

import io.akkord.api.internal.WorkerEnvironment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where DuckDB's messages speak of its own settings, these speak of the worker's. All others stay as they are. */
final class EngineErrors {
    static final String INTERRUPTED = "the statement was interrupted";

    private static final Pattern DRIVER =
            Pattern.compile("^Invalid Input Error: Attempting to execute an unsuccessful.*\\nError: ");
    private static final Pattern FORBIDDEN = Pattern.compile("^Permission Error: Cannot access \\w+ (\".*\")");
    private static final Pattern DEPTH = Pattern.compile("^\\w+ Error: (Max expression|Maximum tree) depth");

    private EngineErrors() {}

    static String stalled(Duration limit) {
        return "DuckDB has neither computed nor read anything for " + limit.toSeconds()
                + " s, so the statement was cancelled; unless a mounted file system hangs, this is a deadlock in"
                + " DuckDB, which another form of the query may avoid";
    }

    /** Returns the cause of another thread's failure, or throws it if it is unchecked. */
    static SQLException unwrap(Exception wrapper) {
        if (wrapper.getCause() instanceof RuntimeException failure) {
            throw failure;
        } else if (wrapper.getCause() instanceof Error error) {
            throw error;
        }
        return wrapper.getCause() instanceof SQLException failure ? failure : new SQLException(wrapper);
    }

    static boolean isOutOfMemory(SQLException error) {
        return text(error).startsWith("Out of Memory Error");
    }

    static boolean isDiskFull(SQLException error) {
        return isOutOfMemory(error) && text(error).contains("max_temp_directory_size");
    }

    static SQLException readable(SQLException error, WorkerEnvironment environment, boolean hasFiles) {
        String text = text(error);
        String line = text.lines().findFirst().orElse("");
        Matcher forbidden = FORBIDDEN.matcher(line);
        if (isDiskFull(error)) {
            text = "the disk of " + environment.scratch()
                    + " is too full for the data that the query spills, beside what must stay free for the journal and other"
                    + " jobs; free some space, or set"
                    + " akkord.storage.spill to a larger disk (" + line + ")";
        } else if (isOutOfMemory(error)) {
            text = "the query needs more than the " + (environment.workingMemory() >> 20)
                    + " MiB that the tasks of this"
                    + " worker share, and cannot spill that; raise akkord.worker.working-memory, or lower akkord.worker.slots ("
                    + line + ")";
        } else if (hasFiles && forbidden.find()) {
            text = "SQL may not access " + forbidden.group(1)
                    + " on this worker; add its directory to akkord.files.allow, for example with akkord node"
                    + " --allow-files";
        } else if (DEPTH.matcher(line).find()) {
            text = DeepStack.TOO_DEEP;
        } else if (line.startsWith("INTERRUPT Error")) {
            text = INTERRUPTED;
        }
        return text.equals(error.getMessage())
                ? error
                : new SQLException(text, error.getSQLState(), error.getErrorCode());
    }

    private static String text(SQLException error) {
        return DRIVER.matcher(String.valueOf(error.getMessage())).replaceFirst("");
    }
}
