package io.akkord.table.format;

import java.util.List;

/** How CSV and TSV are read, as in {@code CsvOptions.defaults().delim(';').decimalSeparator(',')}. */
public record CsvOptions(List<Option> given) implements TextOptions<CsvOptions> {
    public CsvOptions {
        given = List.copyOf(given);
    }

    public static CsvOptions defaults() {
        return new CsvOptions(List.of());
    }

    @Override
    public CsvOptions with(Option option) {
        return new CsvOptions(option.among(given));
    }

    /** What stands between cells. */
    public CsvOptions delim(char separator) {
        return with("delim", separator);
    }

    /** A delimiter of any characters, such as {@code ::}. */
    public CsvOptions delim(String separator) {
        return with("delim", separator);
    }

    /** The character around cells; empty if there is none. Default: {@code "}. */
    public CsvOptions quote(String quote) {
        return with("quote", quote);
    }

    /** What stands before a quote inside quotes. Default: another quote. */
    public CsvOptions escape(char escape) {
        return with("escape", escape);
    }

    /** Lines that begin with it are passed over. */
    public CsvOptions comment(char mark) {
        return with("comment", mark);
    }

    /** How many rows of each file stand above the table, empty ones too. */
    public CsvOptions skip(int rows) {
        return with("skip", rows);
    }

    /** How many rows of each file stand below the table, without the empty ones. */
    public CsvOptions skipFooter(int rows) {
        return with("skip_footer", rows);
    }

    /** Whether the first row of the table has the names of the columns. */
    public CsvOptions header(boolean hasNames) {
        return with("header", hasNames);
    }

    /** Names for the columns from the left, in place of any in the files. */
    public CsvOptions names(String... names) {
        return with(new Option("names", List.of(names)));
    }

    /** Whether all columns without a given type are text. Default: no. */
    public CsvOptions allVarchar(boolean areText) {
        return with("all_varchar", areText);
    }

    /** A point or a comma. */
    public CsvOptions decimalSeparator(char mark) {
        return with("decimal_separator", mark);
    }

    /** A point, a comma, a space or an apostrophe. */
    public CsvOptions thousands(char mark) {
        return with("thousands", mark);
    }

    /** What means null in any column, as an empty cell does. Default: {@code NA} and the like, but not in text. */
    public CsvOptions nullstr(String... texts) {
        return with(new Option("nullstr", List.of(texts)));
    }

    /** Whether {@code ""} is null rather than an empty text. Default: in files that put even numbers in quotes. */
    public CsvOptions allowQuotedNulls(boolean areNull) {
        return with("allow_quoted_nulls", areNull);
    }

    /** Whether rows with too few cells are filled with nulls. Default: they are refused. */
    public CsvOptions nullPadding(boolean areFilled) {
        return with("null_padding", areFilled);
    }

    /** Whether a row without any value is a row of nulls. Default: it is passed over. */
    public CsvOptions keepEmptyRows(boolean areKept) {
        return with("keep_empty_rows", areKept);
    }

    /** Whether spaces around a cell are removed; inside quotes they stay. Default: yes. */
    public CsvOptions trim(boolean areRemoved) {
        return with("trim", areRemoved);
    }
}
