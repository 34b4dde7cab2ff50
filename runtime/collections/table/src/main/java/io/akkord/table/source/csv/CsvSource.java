package io.akkord.table.source.csv;

import io.akkord.api.Task;
import io.akkord.table.format.CsvOptions;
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

/** A table of CSV or TSV files. */
public record CsvSource(FileSet files, TextSettings text, CsvSettings settings, Typing typing, boolean allVarchar)
        implements ConfiguredSource.Configurable {
    private static final int MAX_ROW_BYTES = 2 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static TableSource of(List<String> patterns, CsvOptions options) {
        return ConfiguredSource.of(options.given(), given -> {
            TextSettings text = TextSettings.of(given, MAX_ROW_BYTES);
            return new CsvSource(
                    FileSet.of(patterns, given),
                    text,
                    CsvSettings.of(given, text.maxRowBytes()),
                    Typing.of(given, decimalMark(given)),
                    given.flag("all_varchar").orElse(false));
        });
    }

    @Override
    public Task<TableSource.Listing> list(long partitionBytes) {
        return Task.call(CsvSource::listCsv, this, partitionBytes);
    }

    public static TableSource.Listing listCsv(CsvSource source, long partitionBytes) throws IOException, SQLException {
        return source.listWith(GivenOptions.none(), partitionBytes);
    }

    @Override
    public Listing listWith(GivenOptions additional, long partitionBytes) throws IOException, SQLException {
        return new TextListing(files, text, additional).list(new CsvSampler(this), partitionBytes);
    }

    private static Optional<Convention> decimalMark(GivenOptions given) {
        String decimal =
                given.text("decimal_separator", "[.,]", "a point or a comma").orElse("");
        String thousands = given.text("thousands", "[.,' ]", "a point, a comma, a space or an apostrophe")
                .orElse(" ");
        if (decimal.equals(thousands)) {
            throw GivenOptions.wrong("thousands", thousands, "another character than the decimal_separator");
        }
        if (decimal.equals(",") || thousands.equals(".")) {
            return Optional.of(Convention.DECIMAL_COMMA);
        }
        return decimal.equals(".") || thousands.equals(",") ? Optional.of(Convention.DECIMAL_POINT) : Optional.empty();
    }
}
