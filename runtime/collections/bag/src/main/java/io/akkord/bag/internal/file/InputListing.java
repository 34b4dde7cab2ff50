package io.akkord.bag.internal.file;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;

/** The files that a pattern matched when a bag was planned. */
public record InputListing(String pattern, List<StoredFile> files) {
    public static InputListing of(String pattern, List<List<FileSplit>> partitions) {
        return new InputListing(
                pattern,
                partitions.stream()
                        .flatMap(List::stream)
                        .map(FileSplit::file)
                        .distinct()
                        .toList());
    }

    /** Whether the pattern or one of its files lies in a directory. */
    public boolean reaches(String folder) {
        return Location.of(folder).contains(Location.of(pattern))
                || !within(folder, files).isEmpty();
    }

    /**
     * Returns the opened output if the inputs in it are still as they were listed. The commit detects only later changes,
     * and a stage before a shuffle may have read its files before the output was opened.
     */
    public static OutputFolder requireUnchanged(OutputFolder output, List<InputListing> inputs) throws IOException {
        for (InputListing input : inputs) {
            if (!within(output.url(), Storage.guarded().list(input.pattern))
                    .equals(within(output.url(), input.files))) {
                throw new FileSystemException(
                        output.url(),
                        null,
                        "was changed by another writer after the bag's files were listed; run the job again");
            }
        }
        return output;
    }

    private static List<StoredFile> within(String folder, List<StoredFile> files) {
        Location root = Location.of(folder);
        return files.stream()
                .filter(file -> root.contains(Location.of(file.url())))
                .toList();
    }
}
