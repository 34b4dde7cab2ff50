package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Convention;
import io.akkord.table.internal.source.cell.Typing;
import java.util.Optional;

/** The options of a sheet. {@link io.akkord.table.format.ExcelOptions} says what each means. They travel as a list of options. */
record ExcelSettings(
        String sheet,
        CellRange range,
        Optional<Boolean> header,
        Optional<Boolean> stopsAtEmpty,
        Optional<Integer> skipFooter,
        Typing typing,
        boolean isAllText,
        boolean isEmptyText,
        boolean ignoresErrors,
        Optional<Long> maxUnpackedBytes) {

    static ExcelSettings of(GivenOptions options) {
        return new ExcelSettings(
                options.text("sheet").orElse(""),
                CellRange.of(options.text("range").orElse("")),
                options.flag("header"),
                options.flag("stop_at_empty"),
                options.count("skip_footer"),
                Typing.of(
                        options,
                        options.text("decimal_separator", "[.,]", "a point or a comma")
                                .map(mark -> mark.equals(",") ? Convention.DECIMAL_COMMA : Convention.DECIMAL_POINT)),
                options.flag("all_varchar").orElse(false),
                options.flag("empty_as_varchar").orElse(true),
                options.flag("ignore_errors").orElse(false),
                options.text("max_unpacked_size", "\\d{1,18}", "a number of bytes")
                        .map(Long::valueOf));
    }

    Optional<CellType> givenType(String column) {
        return typing.givenType(column).or(() -> isAllText ? Optional.of(CellType.VARCHAR) : Optional.empty());
    }

    /** How values of a type are spelled in cells that store them as text. */
    CellFormat formatOfTexts(CellType type) {
        Convention convention = typing.conventions().stream()
                .filter(given ->
                        type.isNumber() == (given == Convention.DECIMAL_POINT || given == Convention.DECIMAL_COMMA))
                .findFirst()
                .orElse(Convention.NEUTRAL);
        String pattern = switch (type.kind()) {
            case DATE -> typing.dateFormat();
            case TIMESTAMP, INSTANT -> typing.timestampFormat();
            default -> "";
        };
        return new CellFormat(type, convention, pattern, true);
    }
}
