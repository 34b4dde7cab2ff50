package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.GivenOptions;

/**
 * The characters that make cells and rows of bytes; each is ASCII or {@link #NONE}.
 *
 * @param escape none if a quote is escaped by another one
 * @param trims whether spaces around a cell are no part of it
 */
public record Dialect(int separator, int quote, int escape, int comment, boolean trims, int maxRowBytes) {
    /** Equal to no byte. */
    static final int NONE = 256;

    /** Stands for a separator of several bytes, which is in {@link CsvExtras}. It is equal to no byte either. */
    static final int LONG = 512;

    static Dialect of(GivenOptions options, int maxRowBytes) {
        String delimiter = longDelimiter(options);
        int separator = delimiter.isEmpty() ? character(options, "delim", NONE) : LONG;
        int quote = character(options, "quote", '"');
        int escape = character(options, "escape", NONE);
        if (quote != NONE && (separator == quote || delimiter.indexOf(quote) >= 0)) {
            throw GivenOptions.wrong("delim", options.list("delim").getFirst(), "different from the quote character");
        }
        return new Dialect(
                separator,
                quote,
                escape == quote ? NONE : escape,
                character(options, "comment", NONE),
                options.flag("trim").orElse(true),
                maxRowBytes);
    }

    Dialect withSeparator(int other) {
        return new Dialect(other, quote, escape, comment, trims, maxRowBytes);
    }

    /** The byte that is trimmed. */
    int padding() {
        return trims && separator != ' ' ? ' ' : NONE;
    }

    boolean endsCell(int next) {
        return next == separator || next == '\n' || next == '\r';
    }

    /** The given delimiter if it has several bytes, or else an empty text. */
    static String longDelimiter(GivenOptions options) {
        return options.text("delim", "[^\r\n]{0,16}", "at most 16 characters without a line break")
                .map(given -> given.replace("\\t", "\t"))
                .filter(given -> !given.matches("\\p{ASCII}"))
                .orElse("");
    }

    private static int character(GivenOptions options, String name, int otherwise) {
        return options.text(name, "\\\\t|[\\p{ASCII}&&[^\r\n]]?", "one ASCII character")
                .map(given ->
                        given.isEmpty() ? NONE : given.replace("\\t", "\t").codePointAt(0))
                .orElse(otherwise);
    }
}
