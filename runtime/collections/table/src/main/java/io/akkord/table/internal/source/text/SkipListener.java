package io.akkord.table.internal.source.text;

import java.io.IOException;

/** Is told what a reader leaves out under {@code ignore_errors}. */
public interface SkipListener {
    SkipListener NONE = (cause, text) -> {};

    /** @param text the row as it is written */
    void skipped(BadRow cause, String text) throws IOException;

    /** A row was read without a JSON field for which the table has no place. */
    default void skippedField(String name) {}
}
