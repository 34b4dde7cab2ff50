package io.akkord.table.source.file;

import io.akkord.storage.StoredFile;
import java.util.List;
import java.util.function.Predicate;

/**
 * The files of a {@link FileSet} at one moment.
 *
 * @param guesses what the listing decided that the user may have meant differently, such as leaving out a hidden file
 */
public record ListedFiles(List<StoredFile> files, List<String> guesses) {
    public ListedFiles where(Predicate<StoredFile> isKept) {
        return new ListedFiles(files.stream().filter(isKept).toList(), guesses);
    }
}
