package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.staging.Encoding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** How the rows of a table stand in its files, with all that was guessed: a record, as it travels. */
public interface RowFormat {
    /** Of the columns that the files have themselves. */
    List<Encoding> encodings();

    /** Whether it is worth looking for the start of a row in the middle of the file. */
    boolean canCut(TextFile file) throws IOException;

    /** Where, after an offset, a row starts for certain, or else the file ends. A greater offset never gives less. */
    long rowStart(TextFile file, long offset) throws IOException;

    /**
     * Reads from one start of a row to another, and says how many rows that were, as people count them in the file.
     *
     * @throws BadRow for the first row that cannot be read exactly
     */
    long read(TextFile file, long from, long to, RowOutput out) throws IOException;

    /** See {@link io.akkord.table.internal.engine.Partition#ignoringUnknownColumns}. */
    default Optional<RowFormat> ignoringUnknownColumns() {
        return Optional.empty();
    }
}
