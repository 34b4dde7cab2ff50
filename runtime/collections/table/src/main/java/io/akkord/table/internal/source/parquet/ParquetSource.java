package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.table.format.Option;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.file.FileSet;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** A table of Parquet files. Remote files are listed by the planner, which knows what the query needs of them. */
public record ParquetSource(FileSet files, List<Option> options) implements FileSource {
    /** @param pattern a file, folder or pattern; a relative path becomes absolute here */
    public ParquetSource(String pattern) {
        this(FileSet.of(List.of(pattern), GivenOptions.none()), List.of());
    }

    public static ParquetSource of(List<String> patterns, ParquetOptions options) {
        return GivenOptions.read(options.given(), given -> {
            ParquetSettings.of(given);
            return new ParquetSource(FileSet.of(patterns, given), given.all());
        });
    }

    @Override
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        if (files.patterns().stream().anyMatch(Storage::isUrl)) {
            return new Remote(files, options).listing();
        }
        // The engine skips row groups of local files by itself.
        try (Workspace workspace = Workspace.open()) {
            return new ParquetListing(files, GivenOptions.of(options), workspace, partitionBytes)
                    .list(Pushdown.EVERYTHING);
        }
    }

    public record Remote(FileSet files, List<Option> options) implements PrunableSource.Deferred {
        @Override
        public PrunableSource source(Workspace workspace, long partitionBytes) throws IOException, SQLException {
            return new ParquetListing(files, GivenOptions.of(options), workspace, partitionBytes);
        }
    }
}
