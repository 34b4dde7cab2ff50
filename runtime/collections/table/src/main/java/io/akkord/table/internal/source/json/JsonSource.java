package io.akkord.table.internal.source.json;

import io.akkord.api.Task;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.internal.source.ConfiguredSource;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.cell.Convention;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.text.CommonOptions;
import io.akkord.table.internal.source.text.TextListing;
import io.akkord.table.internal.source.text.TextSettings;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A table of JSON files, each one array of rows, or rows one after the other. */
public record JsonSource(FileSet files, TextSettings text, Typing typing) implements ConfiguredSource.Configurable {
    private static final int MAX_ROW_BYTES = 16 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static TableSource of(List<String> patterns, JsonOptions options) {
        return ConfiguredSource.of(options.given(), given -> {
            checkAdditional(given);
            return new JsonSource(
                    FileSet.of(patterns, given),
                    TextSettings.of(given, MAX_ROW_BYTES),
                    Typing.of(given, Optional.of(Convention.DECIMAL_POINT)));
        });
    }

    private static void checkAdditional(GivenOptions given) {
        CommonOptions.check(given);
        given.additional(JsonExtras::of);
        given.refuseUnless(
                "convert_strings_to_integers",
                "false|0",
                "it would change codes such as 007; name the columns in types");
        given.refuseUnless(
                "field_appearance_threshold",
                "0(\\.0*)?",
                "rare fields never make a MAP here; set map_inference_threshold, or give the type JSON");
        given.refuseUnless(
                "geojson",
                "false|0",
                "there are no geometries here; read the file as plain JSON and unnest its features");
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
                .list(new JsonSampler(typing, text.maxRowBytes(), additional), partitionBytes);
    }
}
