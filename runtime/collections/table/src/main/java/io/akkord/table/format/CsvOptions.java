package io.akkord.table.format;

import java.util.List;

/**
 * Configures how CSV and TSV files are read. Properties that you do not set are detected from the files or have the
 * documented default. Instances are immutable, and each setter returns a modified copy.
 *
 * <pre>{@code
 * CsvOptions german = CsvOptions.DEFAULT.withDelim(';').withDecimalSeparator(',').withDateOrder("dmy");
 * Tables.in(akkord).csv("sales.csv", german).show();
 * }</pre>
 *
 * @param given the options that have been set explicitly
 */
public record CsvOptions(List<Option> given) implements TextOptions<CsvOptions> {
    /** Sets no option explicitly. */
    public static final CsvOptions DEFAULT = new CsvOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public CsvOptions {
        given = List.copyOf(given);
    }

    /** Returns a copy with the given option, replacing any option of the same name. */
    @Override
    public CsvOptions with(Option option) {
        return new CsvOptions(option.among(given));
    }

    /** Sets the character that separates cells. By default, a comma, semicolon, tab or vertical bar is detected. */
    public CsvOptions withDelim(char separator) {
        return with("delim", separator);
    }

    /** Sets a delimiter of up to 16 characters, such as {@code ::}. */
    public CsvOptions withDelim(String separator) {
        return with("delim", separator);
    }

    /** Sets the quote character, which is a double quote by default. An empty string disables quoting. */
    public CsvOptions withQuote(String quote) {
        return with("quote", quote);
    }

    /**
     * Sets the character that escapes a quote inside a quoted cell. By default, a quote is escaped by doubling it.
     *
     * @param escape typically a backslash; a file with an escape character is read by a single task
     */
    public CsvOptions withEscape(char escape) {
        return with("escape", escape);
    }

    /** Skips lines that start with the given character. */
    public CsvOptions withComment(char mark) {
        return with("comment", mark);
    }

    /**
     * Skips the given number of rows at the start of each file, counting empty rows. By default, title rows are
     * detected.
     */
    public CsvOptions withSkip(int rows) {
        return with("skip", rows);
    }

    /**
     * Skips the given number of rows at the end of each file, not counting empty rows.
     *
     * <p>Without this option, a last row with a label such as {@code Total} fails the query, because it would double
     * every sum. A file whose footer is skipped is read by a single task.
     *
     * @param rows the number of non-empty rows to omit
     */
    public CsvOptions withSkipFooter(int rows) {
        return with("skip_footer", rows);
    }

    /**
     * Sets whether the first row of the table contains the column names. By default, the header is detected.
     *
     * <p>A column without a name is named after its zero-based position, such as {@code column3}.
     *
     * @param hasNames false if the first row is data, which cannot be detected in a file that contains only strings
     * @see #withNames
     */
    public CsvOptions withHeader(boolean hasNames) {
        return with("header", hasNames);
    }

    /** Names the columns from left to right, replacing any names in the files. */
    public CsvOptions withNames(String... names) {
        return with(new Option("names", List.of(names)));
    }

    /** Sets whether all columns without an explicit type are read as strings. The default is false. */
    public CsvOptions withAllVarchar(boolean areText) {
        return with("all_varchar", areText);
    }

    /** Sets the decimal separator, which must be a period or a comma. */
    public CsvOptions withDecimalSeparator(char mark) {
        return with("decimal_separator", mark);
    }

    /** Sets the thousands separator, which must be a period, comma, space or apostrophe. */
    public CsvOptions withThousands(char mark) {
        return with("thousands", mark);
    }

    /**
     * Sets the strings that mean NULL in every column, in addition to an empty cell. By default, markers such as
     * {@code NA} mean NULL except in string columns.
     */
    public CsvOptions withNullstr(String... texts) {
        return with(new Option("nullstr", List.of(texts)));
    }

    /**
     * Sets whether {@code ""} means NULL instead of an empty string. By default, it means NULL only in files that also
     * quote their numbers.
     */
    public CsvOptions withAllowQuotedNulls(boolean areNull) {
        return with("allow_quoted_nulls", areNull);
    }

    /** Sets whether rows with too few cells are padded with NULL. By default, such rows are rejected. */
    public CsvOptions withNullPadding(boolean areFilled) {
        return with("null_padding", areFilled);
    }

    /**
     * Sets whether a row without values becomes a row of NULLs. By default, it does if it has a cell for each column, as
     * an empty line has in a file with one column.
     */
    public CsvOptions withKeepEmptyRows(boolean areKept) {
        return with("keep_empty_rows", areKept);
    }

    /**
     * Sets whether spaces around a cell are removed. By default, they are kept in text, and ignored around names,
     * quotes and other values. Spaces inside quotes are always kept.
     */
    public CsvOptions withTrim(boolean areRemoved) {
        return with("trim", areRemoved);
    }

    /**
     * Same as {@link #DEFAULT}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public static CsvOptions defaults() {
        return DEFAULT;
    }

    /**
     * Same as {@link #withDelim(char)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public CsvOptions delim(char separator) {
        return withDelim(separator);
    }

    /**
     * Same as {@link #withDelim(String)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public CsvOptions delim(String separator) {
        return withDelim(separator);
    }

    /**
     * Same as {@link #withHeader(boolean)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public CsvOptions header(boolean hasNames) {
        return withHeader(hasNames);
    }

    /**
     * Same as {@link #withAllVarchar(boolean)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public CsvOptions allVarchar(boolean areText) {
        return withAllVarchar(areText);
    }
}
