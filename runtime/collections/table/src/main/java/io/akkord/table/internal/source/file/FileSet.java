package io.akkord.table.internal.source.file;

import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.Listing;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The files that make a table.
 *
 * @param patterns absolute
 * @param skipsHiddenData whether a hidden file that looks like data is only a guess, and no error
 */
public record FileSet(
        List<String> patterns,
        boolean unionByName,
        boolean hivePartitioning,
        boolean filename,
        boolean skipsHiddenData) {
    /** Relative paths become absolute here. */
    public static FileSet of(List<String> patterns, GivenOptions options) {
        if (patterns.isEmpty()) {
            throw new TableException("A table needs at least one file, directory or pattern");
        }
        List<String> absolute = patterns.stream().map(Storage::absolute).toList();
        PathOptions paths = PathOptions.of(options);

        return new FileSet(
                absolute,
                options.flag("union_by_name").orElse(false),
                options.flag(PathOptions.PARTITIONING).orElse(true),
                paths.filename().isPresent(),
                false);
    }

    /** At least one. */
    public ListedFiles list(Storage storage) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        List<String> guesses = new ArrayList<>();
        for (String pattern : patterns) {
            Listing listing = Listing.of(storage, pattern);
            if (!skipsHiddenData && listing.doubt().isPresent()) {
                throw new TableException(listing.doubt().get());
            }
            files.addAll(listing.files());
            guesses.addAll(listing.warnings());
        }
        if (files.isEmpty()) {
            throw new TableException(
                    "There is no file in " + label() + (guesses.isEmpty() ? "" : "; " + guesses.get(0)));
        }
        return new ListedFiles(files, guesses);
    }

    public String label() {
        return shown(patterns.get(0)) + (patterns.size() == 1 ? "" : " and " + (patterns.size() - 1) + " more");
    }

    /** For messages. */
    public static String shown(StoredFile file) {
        return shown(file.url());
    }

    /** The query of a web address may be its signature. */
    private static String shown(String url) {
        return url.startsWith("http") ? Redaction.address(url) : url;
    }
}
