package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/** How the sheets of Excel workbooks are read. What is not set is guessed. */
public record ExcelOptions(List<Option> given) implements FileOptions<ExcelOptions> {

    public ExcelOptions {
        given = List.copyOf(given);
    }

    public static ExcelOptions defaults() {
        return new ExcelOptions(List.of());
    }

    @Override
    public ExcelOptions with(Option option) {
        return new ExcelOptions(option.among(given));
    }

    /** The name of the sheet, in any case. Default: the first sheet that is not hidden. */
    public ExcelOptions sheet(String name) {
        return with("sheet", name);
    }

    /** The cells of the table with its header, such as {@code B3:F90}, {@code A5:Z} or {@code E:Z}. */
    public ExcelOptions range(String cells) {
        return with("range", cells);
    }

    /** Whether the first row has the names of the columns. */
    public ExcelOptions header(boolean hasNames) {
        return with("header", hasNames);
    }

    /** Whether the table ends at its first empty row. Otherwise empty rows are left out. */
    public ExcelOptions stopAtEmpty(boolean stops) {
        return with("stop_at_empty", stops);
    }

    /** Leaves out so many of the last rows that are not empty, such as totals. */
    public ExcelOptions skipFooter(int rows) {
        return with("skip_footer", rows);
    }

    /** Whether all columns are text. Dates are then spelled in ISO 8601. Default: no. */
    public ExcelOptions allVarchar(boolean isAllText) {
        return with("all_varchar", isAllText);
    }

    /** Whether a column without values is {@code VARCHAR} rather than {@code DOUBLE}. Default: yes. */
    public ExcelOptions emptyAsVarchar(boolean isText) {
        return with("empty_as_varchar", isText);
    }

    /** Whether cells with errors, formulas without a result and values that do not fit their type are null. Default: no. */
    public ExcelOptions ignoreErrors(boolean areNull) {
        return with("ignore_errors", areNull);
    }

    /** The most that a workbook may unpack to. Default: 100 times its size, but at least 100 MiB and at most 8 GiB. */
    public ExcelOptions maxUnpackedSize(long bytes) {
        return with("max_unpacked_size", bytes);
    }

    /** The types of some columns by their names, as for {@link TextOptions#types}. */
    public ExcelOptions types(Map<String, String> types) {
        return with(CsvOptions.defaults().types(types).given().get(0));
    }
}
