package io.akkord.table.internal.source.parquet;

import io.akkord.api.Task;
import io.akkord.storage.Storage;
import io.akkord.table.format.Option;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.source.ConfiguredSource;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.FileSet;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** A table of Parquet files. Remote files are listed by the planner, which knows what the query needs of them. */
public record ParquetSource(FileSet files) implements ConfiguredSource.Configurable {
    /** @param pattern a file, folder or pattern; a relative path becomes absolute here */
    public ParquetSource(String pattern) {
        this(FileSet.of(List.of(pattern), GivenOptions.none()));
    }

    public static TableSource of(List<String> patterns, ParquetOptions options) {
        return ConfiguredSource.of(options.given(), given -> {
            given.additional(ParquetSettings::of);
            return new ParquetSource(FileSet.of(patterns, given));
        });
    }

    @Override
    public Task<Listing> list(long partitionBytes) {
        return Task.call(ParquetSource::listParquet, files, partitionBytes);
    }

    public static Listing listParquet(FileSet set, long partitionBytes) throws IOException, SQLException {
        return new ParquetSource(set).listWith(GivenOptions.none(), partitionBytes);
    }

    @Override
    public Listing listWith(GivenOptions additional, long partitionBytes) throws IOException, SQLException {
        if (files.patterns().stream().anyMatch(Storage::isUrl)) {
            return new Remote(files, additional.all()).listing();
        }
        // The engine skips row groups of local files by itself.
        try (Workspace workspace = Workspace.open()) {
            return new ParquetListing(files, additional, workspace, partitionBytes).list(Pushdown.EVERYTHING);
        }
    }

    public record Remote(FileSet files, List<Option> options) implements PrunableSource.Deferred {
        @Override
        public PrunableSource source(Workspace workspace, long partitionBytes) throws IOException, SQLException {
            return new ParquetListing(files, GivenOptions.of(options), workspace, partitionBytes);
        }
    }
}
