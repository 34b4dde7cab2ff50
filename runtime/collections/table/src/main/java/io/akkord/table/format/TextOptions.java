package io.akkord.table.format;

import java.util.Map;

/**
 * Defines the read options that CSV and JSON share. Each setter returns a modified copy. Encodings, types and date
 * formats are detected unless you set them.
 *
 * @param <O> the concrete options type
 */
public sealed interface TextOptions<O extends TextOptions<O>> extends FileOptions<O> permits CsvOptions, JsonOptions {
    /** Sets the character encoding, such as {@code windows-1251}. A byte order mark in a file takes precedence. */
    default O withEncoding(String charset) {
        return with("encoding", charset);
    }

    /**
     * Sets the types of individual columns. The remaining types are inferred.
     *
     * @param types maps column names to SQL types, such as {@code VARCHAR} or {@code DECIMAL(15,2)}
     */
    default O withTypes(Map<String, String> types) {
        return with(Option.ofMap("types", types));
    }

    /**
     * Sets how ambiguous dates such as {@code 01/02/2024} are read.
     *
     * <p>By default, the order is inferred from other values, and the query fails if the dates remain ambiguous.
     *
     * @param order {@code dmy} for day first, or {@code mdy} for month first
     */
    default O withDateOrder(String order) {
        return with("date_order", order);
    }

    /** Sets the format of dates as a {@code strptime} pattern, such as {@code %d/%m/%Y}. */
    default O withDateFormat(String format) {
        return with("date_format", format);
    }

    /** Sets the format of timestamps as a {@code strptime} pattern, such as {@code %d/%m/%Y %H:%M}. */
    default O withTimestampFormat(String format) {
        return with("timestamp_format", format);
    }

    /**
     * Sets the number of rows from which types are inferred, or -1 for all rows of all files. The default is 20,000.
     *
     * <p>A value outside the sample that does not fit the inferred type fails every query that needs its column. If you
     * know the type, setting {@link #withTypes} is cheaper than enlarging the sample.
     *
     * @param rows the sample size; with -1, a single task makes an additional pass over all files
     */
    default O withSampleSize(int rows) {
        return with("sample_size", rows);
    }

    /** Sets the maximum size of a row in bytes. The default is 2 MiB for CSV and 16 MiB for JSON. */
    default O withMaxLineSize(int bytes) {
        return with("max_line_size", bytes);
    }

    /**
     * Sets whether bad rows are skipped. Each action reports the number of skipped rows, and {@code Table.rejects()}
     * lists them. By default, a bad row fails the query.
     *
     * <p>A row is bad if it has the wrong number of cells, malformed quotes or JSON, too many bytes, or a value of the
     * wrong type. All columns are checked in an additional pass over the files, so every query skips the same rows. Set
     * {@link #withTypes} for numeric and date columns, because an invalid value in the sample would otherwise make them
     * string columns.
     *
     * @param areSkipped true to skip bad rows; a totals row or an ambiguous date or number format still fails the query
     */
    default O withIgnoreErrors(boolean areSkipped) {
        return with("ignore_errors", areSkipped);
    }

    /**
     * Has the same effect as {@link #withIgnoreErrors}, because Akkord always lists skipped rows. This option exists for
     * compatibility with DuckDB, which lists them only on request.
     */
    default O withStoreRejects(boolean areStored) {
        return with("store_rejects", areStored);
    }

    /**
     * Same as {@link #withTypes(Map)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    default O types(Map<String, String> types) {
        return withTypes(types);
    }

    /**
     * Same as {@link #withStoreRejects(boolean)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    default O storeRejects(boolean areStored) {
        return withStoreRejects(areStored);
    }
}
