package io.akkord.learn.data.internal;

import io.akkord.api.Task;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import java.util.List;
import java.util.Optional;

/**
 * A partition that a graph has made durable under a key.
 *
 * @param leftOut what did not become a row of it, and why
 * @param segments are present if the rows are sorted by a {@link SplitKey}; they count the partition's own classes, sorted as strings
 * @param mergedColumns is present if the dataset has {@linkplain io.akkord.learn.data.Dataset#mergedColumns() such columns}
 */
public record Stored(
        String key,
        Census census,
        List<String> leftOut,
        Optional<List<Segment>> segments,
        Optional<List<String>> mergedColumns) {

    public Stored {
        leftOut = List.copyOf(leftOut);
    }

    /** @param number tells it from the other partitions of the graph */
    public static Task<Stored> storing(Layout layout, Target target, String number, Task<Examples> examples) {
        return storing(Task.literal(layout), Task.literal(target), number, examples);
    }

    /** The same where many partitions share a layout with long names. */
    public static Task<Stored> storing(
            Task<Layout> layout, Task<Target> target, String number, Task<Examples> examples) {
        String key = "partition-" + number;
        return Task.combine(
                Stored::of,
                Task.literal(key),
                layout,
                target,
                examples.withKey(key).checkpointed());
    }

    /** For workers. */
    public static Stored of(String key, Layout layout, Target target, Examples examples) {
        return new Stored(key, Census.of(layout, target, examples), List.of(), Optional.empty(), Optional.empty());
    }

    /** For workers. */
    public Stored without(List<String> reasons) {
        return new Stored(key, census, reasons, segments, mergedColumns);
    }

    /** For workers. */
    public Stored withSegments(List<Segment> found) {
        return new Stored(key, census, leftOut, Optional.of(found), mergedColumns);
    }

    public Stored withMergedColumns(List<String> names) {
        return new Stored(key, census, leftOut, segments, Optional.of(names));
    }

    /** For workers. */
    public static List<Stored> joined(List<List<Stored>> pieces) {
        return pieces.stream().flatMap(List::stream).toList();
    }
}
