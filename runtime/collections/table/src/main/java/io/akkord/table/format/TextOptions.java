package io.akkord.table.format;

import java.util.Map;

/** What can be said of both CSV and JSON. What is not said is guessed. */
public sealed interface TextOptions<O extends TextOptions<O>> extends FileOptions<O> permits CsvOptions, JsonOptions {
    /** Such as {@code windows-1251}; a byte order mark overrules it. */
    default O encoding(String charset) {
        return with("encoding", charset);
    }

    /** The types of some columns by their names, such as {@code VARCHAR} or {@code DECIMAL(15,2)}. */
    default O types(Map<String, String> types) {
        return with(Option.ofMap("types", types));
    }

    /** Whether {@code 01/02/2024} is {@code dmy} or {@code mdy}. */
    default O dateOrder(String order) {
        return with("date_order", order);
    }

    /** As for {@code strptime}, such as {@code %d/%m/%Y}. */
    default O dateFormat(String format) {
        return with("date_format", format);
    }

    /** As for {@code strptime}, such as {@code %d/%m/%Y %H:%M}. */
    default O timestampFormat(String format) {
        return with("timestamp_format", format);
    }

    /** From how many rows types are guessed; -1 for all rows of all files. Default: 20,000. */
    default O sampleSize(int rows) {
        return with("sample_size", rows);
    }

    /** Rows of more bytes are refused. Default: 2 MiB for CSV, 16 MiB for JSON. */
    default O maxLineSize(int bytes) {
        return with("max_line_size", bytes);
    }

    /**
     * Whether bad rows are skipped. Each action reports their number, and {@code Table.rejects()} lists them. Default: a
     * bad row fails the query.
     */
    default O ignoreErrors(boolean areSkipped) {
        return with("ignore_errors", areSkipped);
    }

    /** The same as {@link #ignoreErrors}, because skipped rows are always listed. DuckDB lists them only with this option. */
    default O storeRejects(boolean areStored) {
        return with("store_rejects", areStored);
    }
}
