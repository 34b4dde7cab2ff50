package io.akkord.bag;

import io.akkord.api.Task;
import io.akkord.bag.internal.file.InputListing;
import io.akkord.bag.internal.file.LineWriter;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import java.util.List;

/**
 * Describes the directory and format to which a bag is {@linkplain Actions#write written}. Each record becomes one line
 * of UTF-8 text. Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * Bag<String> lines = Bags.in(akkord).lines("logs").distinct();
 * lines.write(Output.text("unique-lines").compressed(Compression.GZIP).overwrite());
 * }</pre>
 */
public final class Output {
    private final String folder;
    private final LineWriter.Syntax syntax;
    private final Compression compression;
    private final boolean overwrites;

    private Output(String folder, LineWriter.Syntax syntax, Compression compression, boolean overwrites) {
        this.folder = folder;
        this.syntax = syntax;
        this.compression = compression;
        this.overwrites = overwrites;
    }

    /**
     * Returns an output that writes the {@code toString()} of each record to the given directory. Writing fails for
     * null, arrays and strings that contain a line break.
     */
    public static Output text(String folder) {
        return new Output(folder, LineWriter.Syntax.TEXT, Compression.NONE, false);
    }

    /** Returns an output that writes JSON Lines to the given directory, which {@link Bags#jsonLines} can read back. */
    public static Output jsonLines(String folder) {
        return new Output(folder, LineWriter.Syntax.JSON, Compression.NONE, false);
    }

    /** Returns a copy that compresses each file. By default, files are uncompressed. ZIP cannot be written. */
    public Output compressed(Compression kind) {
        return new Output(folder, syntax, kind, overwrites);
    }

    /**
     * Returns a copy that replaces the contents of the directory, which may be the bag's own input. By default, the
     * directory must be empty or absent.
     */
    public Output overwrite() {
        return new Output(folder, syntax, compression, true);
    }

    Task<OutputFolder> begin(List<InputListing> inputs) {
        Task<OutputFolder> opened = OutputFolder.begin(folder, overwrites);
        List<InputListing> replaced = inputs.stream()
                .filter(input -> overwrites && input.reaches(folder))
                .toList();
        return replaced.isEmpty()
                ? opened
                : Task.combine(InputListing::requireUnchanged, opened, Task.literal(replaced))
                        .impure();
    }

    /** Returns a task that tells whether the directory has exactly these files. */
    Task<Boolean> holding(List<StoredFile> files) {
        return Task.call(OutputFolder::holds, Storage.absolute(folder), files);
    }

    <T> LineWriter<T> writer(int firstPartition, int partitions) {
        return new LineWriter<>(syntax, compression, firstPartition, partitions);
    }
}
