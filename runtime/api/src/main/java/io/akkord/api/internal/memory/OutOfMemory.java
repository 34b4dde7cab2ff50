package io.akkord.api.internal.memory;

import io.akkord.api.TaskFailedException;
import java.sql.SQLException;
import java.util.function.Predicate;

/** Recognizes the failures that a task may owe to the memory use of its neighbours. */
public final class OutOfMemory {

    private static final int MOST_CAUSES = 50;

    /** Ends a task whose memory a neighbour has reserved. It is an error so that no fallback catches it. */
    public static final class Displaced extends OutOfMemoryError {
        public Displaced() {
            super("other tasks have reserved the working memory of this worker");
        }
    }

    private OutOfMemory() {}

    public static boolean isCauseOf(Throwable thrown) {
        return hasCause(thrown, cause -> cause instanceof OutOfMemoryError || isOfEngine(cause));
    }

    /** Whether the heap was full, which any task or the application may have caused. */
    public static boolean isOfHeap(Throwable thrown) {
        return hasCause(thrown, cause -> cause instanceof OutOfMemoryError && !(cause instanceof Displaced));
    }

    public static boolean isDisplacement(Throwable thrown) {
        return hasCause(thrown, Displaced.class::isInstance);
    }

    /** DuckDB has no code for this error, and keeps only the text of what a Java function has thrown. */
    private static boolean isOfEngine(Throwable cause) {
        String text = cause instanceof SQLException ? String.valueOf(cause.getMessage()) : "";
        return text.contains("Out of Memory Error") || text.contains("OutOfMemoryError");
    }

    /** The causes of a subtask's failure do not count. */
    static boolean hasCause(Throwable thrown, Predicate<Throwable> wanted) {
        try {
            Throwable cause = thrown;
            for (int i = 0; i < MOST_CAUSES && cause != null && !(cause instanceof TaskFailedException); i++) {
                if (wanted.test(cause)) {
                    return true;
                }
                cause = cause.getCause();
            }
            return false;
        } catch (Throwable ofOverriddenMethod) {
            return false;
        }
    }
}
