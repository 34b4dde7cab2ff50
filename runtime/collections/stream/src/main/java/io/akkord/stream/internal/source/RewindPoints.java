package io.akkord.stream.internal.source;

import java.util.ArrayList;
import java.util.List;

/**
 * The offsets in a split to which a stream can be rewound. Older points lie further apart, so that about fifty cover a
 * year. The first is its begin.
 */
public record RewindPoints(List<Mark> marks) {

    public static final RewindPoints NONE = new RewindPoints(List.of());

    private static final long CLOSEST_MILLIS = 10_000;

    /** @param past of the records before the offset */
    public record Mark(long offset, SplitHistory past) {

        long latest() {
            return past.latest();
        }
    }

    public RewindPoints with(Mark next) {
        if (marks.isEmpty()) {
            return new RewindPoints(List.of(next));
        }
        Mark last = marks.getLast();
        if (next.offset() <= last.offset() || next.latest() < last.latest() + CLOSEST_MILLIS) {
            return this;
        }
        List<Mark> kept = new ArrayList<>(marks);
        kept.add(next);
        for (int at = kept.size() - 2; at > 0; at--) {
            long behind = kept.get(at + 1).latest();
            if (behind - kept.get(at - 1).latest() <= (next.latest() - behind) / 2) {
                kept.remove(at);
            }
        }
        return new RewindPoints(List.copyOf(kept));
    }

    /** The last one before all records from a time on. */
    public Mark before(long time) {
        return marks.stream().filter(mark -> mark.latest() < time).reduce(marks.getFirst(), (earlier, later) -> later);
    }
}
