package io.akkord.learn.internal.convert;

import io.akkord.api.Task;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.data.internal.Segment;
import io.akkord.learn.data.internal.Stored;
import io.akkord.table.internal.engine.Partition;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Stores the partitions of a sorted table, and counts the classes in their segments.
 *
 * @param keys reads the same rows with the key as their only feature
 * @param starts the first key of each segment, ascending
 */
public record Segmenter(TableExamples examples, TableExamples keys, double[] starts) {

    public Task<List<Stored>> cut(int number, Partition kept) {
        Task<Segmenter> self = Task.literal(this);
        Task<Partition> whole = Task.literal(kept);
        return examples.slices(
                number,
                whole,
                kept,
                (stored, first, count) -> Task.combine(
                        Stored::withSegments,
                        stored,
                        Task.combine(Segmenter::segments, self, whole, Task.literal(first), Task.literal(count))));
    }

    public List<Segment> segments(Partition kept, long first, int count) throws SQLException, IOException {
        Examples slice = keys.read(kept, first, count);
        List<String> sorted = slice.classes().stream().sorted().toList();
        int[] places = sorted.isEmpty()
                ? new int[1]
                : slice.classes().stream()
                        .mapToInt(name -> Collections.binarySearch(sorted, name))
                        .toArray();
        double[] values = slice.rows().numbers();
        List<Segment> segments = new ArrayList<>();
        int row = 0;
        for (int index = 0; index < starts.length; index++) {
            double end = index + 1 < starts.length ? starts[index + 1] : Double.POSITIVE_INFINITY;
            int[] rows = new int[places.length];
            int from = row;
            for (; row < values.length && values[row] < end; row++) {
                rows[places[DataAccess.INSTANCE.stratum(slice, row)]]++;
            }
            if (row > from) {
                segments.add(new Segment(
                        index,
                        values[from],
                        values[row - 1],
                        IntStream.of(rows).boxed().toList()));
            }
        }
        return segments;
    }
}
