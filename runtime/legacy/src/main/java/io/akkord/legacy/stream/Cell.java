package io.akkord.legacy.stream;

import io.akkord.api.internal.TaskCodec;
import java.util.Objects;

/**
 * A value of a key, on its way to an operator or kept by it. Times are milliseconds since 1970.
 *
 * @param end it is kept until the watermark gets here
 * @param count of the records in a window; in a join, the side
 */
public record Cell(long start, long end, long count, Object value) {

    /** A value that the caller may change. */
    public static Object own(Object value) {
        return Objects.requireNonNull(TaskCodec.current().copy(value));
    }

    Cell owned() {
        return new Cell(start, end, count, own(value));
    }
}
