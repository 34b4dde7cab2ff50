package io.akkord.table.internal.source.csv;

import io.akkord.table.format.CsvOptions;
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
 * A table of CSV or TSV files.
 *
 * @param options all that were given, of which the listing reads those that only it needs
 */
public record CsvSource(
        FileSet files, TextSettings text, CsvSettings settings, Typing typing, boolean allVarchar, List<Option> options)
        implements FileSource {
    private static final int MAX_ROW_BYTES = 2 << 20;

    /** @param patterns files, folders or patterns; relative paths become absolute here */
    public static CsvSource of(List<String> patterns, CsvOptions options) {
        return GivenOptions.read(withoutDetection(options), given -> {
            TextSettings text = TextSettings.of(given, MAX_ROW_BYTES);
            CsvSettings settings = CsvSettings.of(given, text.maxRowBytes());
            checkOthers(given);
            return new CsvSource(
                    FileSet.of(patterns, given),
                    text,
                    settings,
                    Typing.of(given, decimalMark(given)),
                    given.flag("all_varchar").orElse(false),
                    given.all());
        });
    }

    @Override
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        return new TextListing(files, text, GivenOptions.of(options)).list(new CsvSampler(this), partitionBytes);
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

    private static void checkOthers(GivenOptions given) {
        CommonOptions.check(given);

        ColumnOptions.of(given);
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
