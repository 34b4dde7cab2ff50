package io.akkord.table.internal.source.csv;

import io.akkord.api.Task;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.Option;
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

/** A table of CSV or TSV files. */
public record CsvSource(FileSet files, TextSettings text, CsvSettings settings, Typing typing, boolean allVarchar)
        implements ConfiguredSource.Configurable {
    private static final int MAX_ROW_BYTES = 2 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static TableSource of(List<String> patterns, CsvOptions options) {
        return ConfiguredSource.of(withoutDetection(options), given -> {
            if (!Dialect.longDelimiter(GivenOptions.of(options.given())).isEmpty()) {
                given.additional(Dialect::longDelimiter);
            }
            TextSettings text = TextSettings.of(given, MAX_ROW_BYTES);
            CsvSettings settings = CsvSettings.of(given, text.maxRowBytes());
            checkAdditional(given);
            return new CsvSource(
                    FileSet.of(patterns, given),
                    text,
                    settings,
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
        return new TextListing(files, text, additional).list(new CsvSampler(this, additional), partitionBytes);
    }

    /** With {@code auto_detect = false}, DuckDB's defaults take the place of the guesses. */
    private static List<Option> withoutDetection(CsvOptions options) {
        GivenOptions given = GivenOptions.of(options.given());
        if (given.flag("auto_detect").orElse(true)) {
            return options.given();
        }
        if (given.list("names").isEmpty()) {
            throw GivenOptions.wrong("auto_detect", "false", "true unless columns is given");
        }
        CsvOptions all =
                CsvOptions.DEFAULT.withDelim(',').withHeader(false).withSkip(0).withAllVarchar(true);
        for (Option option : options.given()) {
            all = all.with(option);
        }
        return all.given();
    }

    private static void checkAdditional(GivenOptions given) {
        CommonOptions.check(given);
        given.additional(CsvExtras::of);
        given.additional(ColumnOptions::of);
        given.refuseUnless(
                "strict_mode",
                "true|1",
                "it would silently change malformed rows; set ignore_errors, null_padding or quote = ''");
        given.flag("auto_detect");
        // These cannot change the result: all line ends are recognized, and rows keep their order.
        given.text("new_line", "\\\\r|\\\\n|\\\\r\\\\n|\r|\n|\r\n", "\\n, \\r or \\r\\n");
        given.flag("parallel");
        given.text("buffer_size", "\\d+", "a number of bytes");
    }

    private static Optional<Convention> decimalMark(GivenOptions given) {
        String decimal =
                given.text("decimal_separator", "[.,]", "a point or a comma").orElse("");
        String thousands = given.text("thousands", "[.,' ]", "a point, a comma, a space or an apostrophe")
                .orElse(" ");
        if (decimal.equals(thousands)) {
            throw GivenOptions.wrong("thousands", thousands, "different from the decimal_separator");
        }
        if (decimal.equals(",") || thousands.equals(".")) {
            return Optional.of(Convention.DECIMAL_COMMA);
        }
        return decimal.equals(".") || thousands.equals(",") ? Optional.of(Convention.DECIMAL_POINT) : Optional.empty();
    }
}
