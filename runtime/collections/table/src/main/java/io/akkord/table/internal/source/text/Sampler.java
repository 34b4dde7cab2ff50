package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.TableFacts;
import java.io.IOException;
import java.sql.SQLException;

/** Guesses what a table is like from the first rows of some of its files. For one thread. */
public interface Sampler {
    /** An amount of text. */
    record Extent(long rows, long bytes) {
        /** Whether more is to be read; one row always is. */
        public boolean isBeyond(long readRows, long readBytes) {
            return readRows == 0 || (readRows < rows && readBytes < bytes);
        }
    }

    /** @param facts of the columns that the files have themselves */
    record Guess(RowFormat format, TableFacts facts) {}

    /**
     * Reads until one of the limits is reached, and says how far that was.
     *
     * @throws BadRow for a row that no type would make readable
     */
    Extent sample(TextFile file, Extent limit) throws IOException;

    /** Whether a column has had no value so far, so that its type is unknown. */
    boolean hasEmptyColumns();

    /** Reads more of a file that was sampled, and looks only at the columns that were empty. */
    void sampleEmptyColumns(TextFile file, Extent limit) throws IOException;

    /**
     * Is called after the last file.
     *
     * @param isComplete whether all rows of all files were sampled
     */
    Guess guess(String label, long rows, boolean isComplete) throws IOException, SQLException;
}
