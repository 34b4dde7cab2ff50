package io.akkord.table.internal.excel;

import io.akkord.table.format.Option;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.cell.CellType;
import io.akkord.table.source.cell.Typing;
import java.util.List;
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
                Typing.of(GivenOptions.of(List.of(new Option("types", options.list("types")))), Optional.empty()),
                options.flag("all_varchar").orElse(false),
                options.flag("empty_as_varchar").orElse(true),
                options.flag("ignore_errors").orElse(false),
                options.text("max_unpacked_size", "\\d{1,18}", "a number of bytes")
                        .map(Long::valueOf));
    }

    Optional<CellType> givenType(String column) {
        return typing.givenType(column).or(() -> isAllText ? Optional.of(CellType.VARCHAR) : Optional.empty());
    }
}
