package io.akkord.table.internal.source.file;

import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The files of a {@link FileSet} at one moment.
 *
 * @param guesses what the listing decided that the user may have meant differently, such as leaving out a hidden file
 */
public record ListedFiles(List<StoredFile> files, List<String> guesses) {
    private static final Pattern KEY_FOLDER = Pattern.compile("=[^/]*/");

    public interface RowTest {
        boolean hasRows(StoredFile file) throws IOException;
    }

    public ListedFiles where(Predicate<StoredFile> isKept) {
        return new ListedFiles(files.stream().filter(isKept).toList(), guesses);
    }

    /**
     * Leaves out files without rows that lie above the partitions of the others. A partitioned write of an empty table leaves
     * such a file, which holds the partition keys as columns and so does not match the partitions that are added later.
     */
    public ListedFiles withoutPlaceholders(RowTest test) throws IOException {
        long deepest = files.stream().mapToLong(ListedFiles::keysAbove).max().orElse(0);
        Set<StoredFile> placeholders = new HashSet<>();
        for (StoredFile file : files) {
            if (keysAbove(file) < deepest) {
                if (test.hasRows(file)) {
                    // The files differ in their keys in any case, so the others are not worth a request.
                    break;
                }
                placeholders.add(file);
            }
        }
        return where(file -> !placeholders.contains(file));
    }

    private static long keysAbove(StoredFile file) {
        return KEY_FOLDER.matcher(FileSet.shown(file)).results().count();
    }
}
