package io.akkord.execution.checkpoint;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * The files of a checkpoint store, each named {@code folder/name}. What is not there is a {@link
 * java.nio.file.NoSuchFileException}.
 */
sealed interface ResultFiles permits DiskResults, MemoryResults, MountedResults, BucketResults, TieredResults {

    /**
     * The bytes of a file.
     *
     * @param beforeVisible runs as late as can be; if it throws, no file appears
     */
    record Draft(CheckpointHeader header, ResultBytes result, Runnable beforeVisible) {
        void writeTo(OutputStream out) throws IOException {
            out.write(header.toBytes());
            result.writing().to(out);
        }
    }

    static ResultFiles of(StoreLocation place) {
        return place.directory()
                .<ResultFiles>map(DiskResults::new)
                .orElseGet(() -> new BucketResults(new Bucket(place, false)));
    }

    /** Returns the rows in front of the files, if the store uses any. */
    default Optional<StoreRows> database() {
        return Optional.empty();
    }

    /** Returns the files without the rows. */
    default ResultFiles outside() {
        return this;
    }

    default boolean has(String file) throws IOException {
        try {
            return size(file) > 0;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Makes a file appear whole and durably; false if one is there that is not to be replaced. */
    boolean write(String file, Draft draft, boolean replace) throws IOException;

    /** Gives the reader the whole file, with its header. */
    <T> T read(String file, ResultReader<T> reader) throws IOException;

    /** The first bytes, or all if there are fewer. */
    byte[] head(String file, int length) throws IOException;

    /** The bytes from an offset on; fewer where the file ends. */
    byte[] range(String file, long offset, int length) throws IOException;

    long size(String file) throws IOException;

    ResultLocation locate(String file) throws IOException;

    /** Gives a file a second name, in place of what has it; false if there are no such names here. */
    boolean link(String file, String second);

    /** The names of what lies in the store, sorted. */
    List<String> folders() throws IOException;

    /** The names of what lies in a folder; none if it is no folder. */
    List<String> names(String folder) throws IOException;

    /** Deletes a file if it is there. */
    void delete(String file) throws IOException;

    /** Deletes a folder unless something is in it; whether it is gone. */
    boolean deleteIfEmpty(String folder) throws IOException;

    /** Renames a folder; false if the other name is taken. */
    boolean rename(String folder, String other) throws IOException;
}
