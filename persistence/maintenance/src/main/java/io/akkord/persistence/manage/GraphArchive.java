package io.akkord.persistence.manage;

import io.akkord.api.AkkordException;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One graph, to be carried from one journal to another: its records as the journal has them, so that they carry their chain
 * with them, and its stored results. {@link ArchiveFile} says what the file looks like.
 *
 * @param end the last record's place in the chain
 * @param events the records, without a gap
 * @param results stored results
 * @param files its sent code, and the state of its stream
 */
public record GraphArchive(
        String persistenceId,
        ChainPosition end,
        Series<JournalEntry> events,
        Series<StoredResult> results,
        Series<SupportFile> files) {

    /** One of the {@link SupportFiles}. If it comes from an archive, its content must be read exactly once, while it is handed over. */
    public record SupportFile(String path, long size, Storage.Content content) {
        void storeIn(StoreLocation checkpoints) {
            try {
                new SupportFiles(checkpoints).write(path, content);
            } catch (IOException e) {
                throw new JournalUnavailableException(path + " cannot be stored in " + checkpoints + ": " + e, e);
            }
        }
    }

    /** What a task gave. */
    public record StoredResult(int task, byte[] bytes) {}

    /** The file is none of these, or damaged. */
    public static final class UnreadableArchiveException extends AkkordException {
        private static final long serialVersionUID = 1L;

        UnreadableArchiveException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Writes the file; it is there as a whole or not at all, and stays when the power fails. Only this account may read it.
     *
     * @return the same graph, read from the file
     */
    public GraphArchive writeTo(Path file) throws IOException {
        DurableFiles.writePrivately(file, channel -> ArchiveFile.write(channel, this));
        return new ArchiveFile(file).archive(persistenceId, end, events.size(), results.size(), files.size());
    }

    /**
     * Verifies the checksum and the chain of a file. Its events and results are read from there when they are asked for.
     *
     * @throws UnreadableArchiveException naming the first thing that is wrong
     */
    public static GraphArchive read(Path file) {
        return new ArchiveFile(file).verified();
    }

    /** Number and hash of the last event, as people compare them. */
    public String digest() {
        return end.toString();
    }
}
