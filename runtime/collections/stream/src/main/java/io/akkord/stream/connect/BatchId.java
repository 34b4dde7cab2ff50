package io.akkord.stream.connect;

import java.util.Locale;

/**
 * Identifies a batch, so that a sink can recognize a repeated write.
 *
 * @param series identifies the combination of stream and sink; consists of letters, digits, dashes and underscores
 * @param number increases with each batch of the series, possibly with gaps
 */
public record BatchId(String series, long number) {

    /** Returns a string that can serve as the batch's idempotency key. The tokens of a series sort in batch order. */
    public String token() {
        return String.format(Locale.ROOT, "%s-%012d", series, number);
    }
}
