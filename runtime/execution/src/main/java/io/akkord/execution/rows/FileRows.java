package io.akkord.execution.rows;

import java.io.IOException;
import java.util.Optional;

/**
 * Files named {@code folder/name}, each in one row of the journal's database. A change is committed when its method returns. An
 * {@link IOException} always means that the outcome is unknown.
 */
public interface FileRows {

    /** The size of the largest result or jar in a row. */
    int MOST_BYTES = 20 << 20;

    /**
     * A part of a file.
     *
     * @param size the size of the whole row
     * @param version changes when the row is replaced
     */
    record Row(int size, long version, byte[] bytes) {

        /** Returns whether the row only says that the file is in the directory or bucket. */
        public boolean isReference() {
            return size == 0;
        }
    }

    /** The outcome of a write. The order of the constants is part of the protocol between nodes. */
    enum Written {
        STORED,
        PRESENT,
        FENCED
    }

    /** Returns whether the cluster keeps files in rows. Once it does, it always will. No other method may be called before. */
    boolean isUsed() throws IOException;

    /** Reads up to {@code length} bytes of a file. The result is empty if the file has no row. */
    Optional<Row> read(String file, int offset, int length) throws IOException;

    /** Writes a file, unless the file {@code fence} exists. An empty fence stands for none. */
    Written write(String file, byte[] content, boolean replace, String fence) throws IOException;

    void delete(String file) throws IOException;

    /** Gives the operations on whole folders, which only coordinators and tools have. */
    RowFolders folders() throws IOException;
}
