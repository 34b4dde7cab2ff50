package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.GivenOptions;
import java.util.Optional;

/**
 * The characters that make cells and rows of bytes; each is ASCII or {@link #NONE}.
 *
 * @param escape none if a quote is escaped by another one
 * @param trims whether spaces around a cell are no part of it
 * @param longSeparator present if the separator is {@link #LONG}
 */
public record Dialect(
        int separator,
        int quote,
        int escape,
        int comment,
        boolean trims,
        int maxRowBytes,
        Optional<String> longSeparator) {
    /** Equal to no byte. */
    static final int NONE = 256;

    /** Stands for a separator of several bytes. It is equal to no byte either. */
    static final int LONG = 512;

    static Dialect of(GivenOptions options, int maxRowBytes) {
        Optional<String> delimiter = longSeparator(options);
        int separator = delimiter.isEmpty() ? character(options, "delim", NONE) : LONG;
        int quote = character(options, "quote", '"');
        int escape = character(options, "escape", NONE);
        if (quote != NONE && (separator == quote || delimiter.orElse("").indexOf(quote) >= 0)) {
            throw GivenOptions.wrong("delim", options.list("delim").getFirst(), "different from the quote character");
        }
        return new Dialect(
                separator,
                quote,
                escape == quote ? NONE : escape,
                character(options, "comment", NONE),
                options.flag("trim").orElse(true),
                maxRowBytes,
                delimiter);
    }

    Dialect withSeparator(int other) {
        return new Dialect(other, quote, escape, comment, trims, maxRowBytes, Optional.empty());
    }

    /** The text between two cells. */
    String between() {
        return longSeparator.orElseGet(() -> Character.toString(separator));
    }

    /** The same for a message. */
    String shown() {
        return between().replace("\t", "\\t");
    }

    /** The byte that is trimmed. */
    int padding() {
        return trims && separator != ' ' ? ' ' : NONE;
    }

    boolean endsCell(int next) {
        return next == separator || next == '\n' || next == '\r';
    }

    /** The given delimiter if it has several bytes. */
    private static Optional<String> longSeparator(GivenOptions options) {
        return options.text("delim", "[^\r\n]{0,16}", "at most 16 characters without a line break")
                .map(given -> given.replace("\\t", "\t"))
                .filter(given -> !given.matches("\\p{ASCII}?"));
    }

    private static int character(GivenOptions options, String name, int otherwise) {
        return options.text(name, "\\\\t|[\\p{ASCII}&&[^\r\n]]?", "one ASCII character")
                .map(given ->
                        given.isEmpty() ? NONE : given.replace("\\t", "\t").codePointAt(0))
                .orElse(otherwise);
    }
}
