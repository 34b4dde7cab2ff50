package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/**
 * Configures how Excel sheets are read. Properties that you do not set are detected from the workbook. Instances are
 * immutable, and each setter returns a modified copy.
 *
 * <pre>{@code
 * ExcelOptions orders = ExcelOptions.DEFAULT.withSheet("Orders").withRange("B3:F");
 * Tables.in(akkord).excel("sales.xlsx", orders).show();
 * }</pre>
 *
 * @param given the options that have been set explicitly
 */
public record ExcelOptions(List<Option> given) implements FileOptions<ExcelOptions> {
    /** Sets no option explicitly. */
    public static final ExcelOptions DEFAULT = new ExcelOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public ExcelOptions {
        given = List.copyOf(given);
    }

    /** Returns a copy with the given option, replacing any option of the same name. */
    @Override
    public ExcelOptions with(Option option) {
        return new ExcelOptions(option.among(given));
    }

    /** Selects a sheet by its case-insensitive name. The default is the first visible sheet. */
    public ExcelOptions withSheet(String name) {
        return with("sheet", name);
    }

    /** Selects the cells to read, including the header, such as {@code B3:F90}, {@code A5:Z} or {@code E:Z}. */
    public ExcelOptions withRange(String cells) {
        return with("range", cells);
    }

    /** Sets whether the first row contains the column names. By default, the header is detected. */
    public ExcelOptions withHeader(boolean hasNames) {
        return with("header", hasNames);
    }

    /** Sets whether reading stops at the first empty row. With false, empty rows are skipped. */
    public ExcelOptions withStopAtEmpty(boolean stops) {
        return with("stop_at_empty", stops);
    }

    /** Skips the given number of non-empty rows at the end of the table, such as totals. */
    public ExcelOptions withSkipFooter(int rows) {
        return with("skip_footer", rows);
    }

    /** Sets whether all columns are read as strings, with dates in ISO 8601 format. The default is false. */
    public ExcelOptions withAllVarchar(boolean isAllText) {
        return with("all_varchar", isAllText);
    }

    /** Sets whether a column without values is {@code VARCHAR} instead of {@code DOUBLE}. The default is true. */
    public ExcelOptions withEmptyAsVarchar(boolean isText) {
        return with("empty_as_varchar", isText);
    }

    /**
     * Sets whether error cells, formulas without a saved result and values of the wrong type are read as NULL. The
     * default is false.
     */
    public ExcelOptions withIgnoreErrors(boolean areNull) {
        return with("ignore_errors", areNull);
    }

    /**
     * Sets the maximum uncompressed size of a workbook in bytes. The default is 100 times the file size, but at least
     * 100 MiB and at most 8 GiB.
     */
    public ExcelOptions withMaxUnpackedSize(long bytes) {
        return with("max_unpacked_size", bytes);
    }

    /** Sets the SQL types of individual columns by name, like {@link TextOptions#withTypes}. */
    public ExcelOptions withTypes(Map<String, String> types) {
        return with(CsvOptions.DEFAULT.withTypes(types).given().getFirst());
    }

    /**
     * Same as {@link #DEFAULT}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public static ExcelOptions defaults() {
        return DEFAULT;
    }

    /**
     * Same as {@link #withSheet(String)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public ExcelOptions sheet(String name) {
        return withSheet(name);
    }

    /**
     * Same as {@link #withHeader(boolean)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public ExcelOptions header(boolean hasNames) {
        return withHeader(hasNames);
    }
}
