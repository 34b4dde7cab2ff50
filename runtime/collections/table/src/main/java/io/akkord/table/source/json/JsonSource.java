package io.akkord.table.source.json;

import io.akkord.api.Task;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.source.ConfiguredSource;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.cell.Convention;
import io.akkord.table.source.cell.Typing;
import io.akkord.table.source.file.FileSet;
import io.akkord.table.source.text.TextListing;
import io.akkord.table.source.text.TextSettings;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A table of JSON files, each one array of rows, or rows one after the other. */
public record JsonSource(FileSet files, TextSettings text, Typing typing) implements ConfiguredSource.Configurable {
    private static final int MAX_ROW_BYTES = 16 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static TableSource of(List<String> patterns, JsonOptions options) {
        return ConfiguredSource.of(
                options.given(),
                given -> new JsonSource(
                        FileSet.of(patterns, given),
                        TextSettings.of(given, MAX_ROW_BYTES),
                        Typing.of(given, Optional.of(Convention.DECIMAL_POINT))));
    }

    @Override
    public Task<TableSource.Listing> list(long partitionBytes) {
        return Task.call(JsonSource::listJson, this, partitionBytes);
    }

    public static TableSource.Listing listJson(JsonSource source, long partitionBytes)
            throws IOException, SQLException {
        return source.listWith(GivenOptions.none(), partitionBytes);
    }

    @Override
    public Listing listWith(GivenOptions additional, long partitionBytes) throws IOException, SQLException {
        return new TextListing(files, text, additional)
                .list(new JsonSampler(typing, text.maxRowBytes()), partitionBytes);
    }
}
