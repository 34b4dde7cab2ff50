package io.akkord.execution.checkpoint;

import io.akkord.execution.rows.FileRows;
import io.akkord.execution.rows.StoreDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** The rows of a checkpoint store that uses the journal's database. Every failure is a {@link StoreAwayException}. */
public record StoreRows(StoreLocation place, StoreDatabase database, FileRows rows) {

    private interface Access<T> {
        T run() throws IOException;
    }

    private interface Change {
        void run() throws IOException;
    }

    /** Returns nothing while the store has only its directory or bucket. */
    public static Optional<StoreRows> of(StoreLocation place) {
        StoreDatabase database = place.database();
        return database == null
                ? Optional.empty()
                : ask(database::rows).map(rows -> new StoreRows(place, database, rows));
    }

    private static <T> T ask(Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw new StoreAwayException(e);
        }
    }

    private static void change(Change change) {
        try {
            change.run();
        } catch (IOException e) {
            throw new StoreAwayException(e);
        }
    }

    /** Returns the row of a file without its bytes. */
    public Optional<FileRows.Row> find(String file) {
        return read(file, 0, 0);
    }

    Optional<FileRows.Row> read(String file, long offset, int length) {
        // No row is that large, and the database adds the two numbers as integers.
        int most = 2 * FileRows.MOST_BYTES;
        return ask(() -> rows.read(file, (int) Math.min(offset, most), Math.min(length, most)));
    }

    /** Returns false if the file has a row that is not to be replaced. */
    boolean write(String file, byte[] content, boolean replace, String fence) {
        FileRows.Written written = ask(() -> rows.write(file, content, replace, fence));
        if (written == FileRows.Written.FENCED) {
            throw new CancellationException("the graph was deleted while this task ran");
        }
        return written == FileRows.Written.STORED;
    }

    /** Records that a file is in the directory or bucket. */
    boolean refer(String file, boolean replace, String fence) {
        return write(file, new byte[0], replace, fence);
    }

    public void delete(String file) {
        change(() -> rows.delete(file));
    }

    public List<String> folders() {
        return ask(() -> rows.folders().all());
    }

    public List<String> names(String folder) {
        return ask(() -> rows.folders().names(folder));
    }

    public void deleteFolder(String folder) {
        change(() -> rows.folders().deleteFolder(folder));
    }

    void rename(String folder, String other) {
        change(() -> rows.folders().rename(folder, other));
    }

    Optional<String> mismatch() {
        return ask(database::mismatch);
    }

    static String tooLarge(String what, long size) {
        return what + " has " + size + " bytes, which is more than the " + (FileRows.MOST_BYTES >> 20)
                + " MiB that the database holds";
    }

    /**
     * Prepares for data that goes to the directory or bucket, and returns the refusal if the nodes do not share that.
     *
     * @param reason why the database does not take the data
     */
    Optional<String> admitOutside(String reason) {
        Optional<String> refusal = mismatch().map(mismatch -> reason + ", and " + mismatch);
        if (refusal.isEmpty()) {
            database.warnOfDirectory(reason, place.url());
        }
        return refusal;
    }

    /** As {@link #admitOutside}, for a task. It has to wait, because a share may only be unmounted. */
    public void requireOutside(String reason) {
        admitOutside(reason).ifPresent(refusal -> {
            throw new StoreAwayException(refusal, null);
        });
    }
}
