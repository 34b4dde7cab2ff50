package io.akkord.table.internal.source.json;

import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.Option;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.GivenOptions;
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

/**
 * A table of JSON files, each one array of rows, or rows one after the other.
 *
 * @param options all that were given, of which the listing reads those that only it needs
 */
public record JsonSource(FileSet files, TextSettings text, Typing typing, List<Option> options) implements FileSource {
    private static final int MAX_ROW_BYTES = 16 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static JsonSource of(List<String> patterns, JsonOptions options) {
        return GivenOptions.read(options.given(), given -> {
            checkOthers(given);
            return new JsonSource(
                    FileSet.of(patterns, given),
                    TextSettings.of(given, MAX_ROW_BYTES),
                    Typing.of(given, Optional.of(Convention.DECIMAL_POINT)),
                    given.all());
        });
    }

    private static void checkOthers(GivenOptions given) {
        CommonOptions.check(given);
        JsonSettings.of(given, MAX_ROW_BYTES);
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
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        GivenOptions given = GivenOptions.of(options);
        return new TextListing(files, text, given)
                .list(new JsonSampler(typing, text.maxRowBytes(), given), partitionBytes);
    }
}
