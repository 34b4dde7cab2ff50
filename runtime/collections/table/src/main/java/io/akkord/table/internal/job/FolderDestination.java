package io.akkord.table.internal.job;

import io.akkord.api.Task;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.CommitState;
import io.akkord.storage.internal.OutputFolder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** A directory as the destination of a job. Its commits exclude each other, because each needs the version at which it began. */
public record FolderDestination(String url, boolean overwrites) implements Destination<OutputFolder, List<StoredFile>> {
    @Override
    public String label() {
        return Redaction.message(url);
    }

    @Override
    public Class<OutputFolder> writeType() {
        return OutputFolder.class;
    }

    @Override
    public Task<OutputFolder> begin(List<OutputFolder> earlier) {
        return OutputFolder.begin(url, overwrites);
    }

    @Override
    public Task<Commit<List<StoredFile>>> commitOf(OutputFolder write) {
        return Task.call(FolderDestination::findCommit, write).impure();
    }

    /** Repeating a commit finishes its clean-up. A commit that was replaced has no files left. */
    public static Commit<List<StoredFile>> findCommit(OutputFolder write) throws IOException {
        return switch (CommitState.of(write)) {
            case LATEST -> Commit.done(OutputFolder.publish(write, List.of()));
            case REPLACED -> Commit.done(List.of());
            case ABSENT -> Commit.absent();
            case FORGOTTEN -> Commit.forgotten();
        };
    }

    @Override
    public Task<Boolean> isIntact(OutputFolder write, List<StoredFile> result) {
        return Task.call(FolderDestination::holds, write.url(), result).impure();
    }

    public static boolean holds(String url, List<StoredFile> files) throws IOException {
        try {
            return Storage.guarded().list(url).equals(files);
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    @Override
    public boolean owns(String location) {
        return location.startsWith(Storage.absolute(url).replaceFirst("/*$", "/"));
    }
}
