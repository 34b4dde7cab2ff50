package io.akkord.table.source.parquet;

import io.akkord.api.Task;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.source.ConfiguredSource;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.file.FileSet;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** A table of Parquet files. Listing reads every footer. */
public record ParquetSource(FileSet files) implements ConfiguredSource.Configurable {
    /** @param pattern a file, folder or pattern; a relative path becomes absolute here */
    public ParquetSource(String pattern) {
        this(FileSet.of(List.of(pattern), GivenOptions.none()));
    }

    public static TableSource of(List<String> patterns, ParquetOptions options) {
        return ConfiguredSource.of(options.given(), given -> new ParquetSource(FileSet.of(patterns, given)));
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
        Storage storage = Storage.guarded();
        ParquetSurvey survey = new ParquetSurvey(files, partitionBytes);
        for (StoredFile file : files.list(storage)) {
            survey.add(file, Footer.read(storage, file));
        }
        return survey.listing(additional);
    }
}
