package io.akkord.legacy.stream;

import io.akkord.stream.connect.Range;
import io.akkord.stream.internal.source.SplitHistory;
import java.util.List;

/**
 * What is to be read. The journal has it before anything is, so that whoever reads again reads the same.
 *
 * @param millis when it was planned
 * @param watermark that the batch before it has left
 * @param slices of the splits of which something is new
 * @param missing splits that were there for the batch before it, and are not now
 * @param isLast whether all windows close behind it
 */
public record Batch(
        long number, long millis, long watermark, List<Slice> slices, List<String> missing, boolean isLast) {

    /** The windows that end by this time close in it. */
    long closes() {
        return isLast ? Long.MAX_VALUE : watermark;
    }

    public record Slice(int source, Range range, SplitHistory past) {

        long latest() {
            return past.latest();
        }

        /** Among the splits of all sources. */
        String key() {
            return key(source, range.split());
        }

        static String key(int source, String split) {
            return source + "/" + split;
        }
    }
}
