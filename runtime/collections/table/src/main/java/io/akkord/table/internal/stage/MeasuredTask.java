package io.akkord.table.internal.stage;

import io.akkord.api.Operation2;
import io.akkord.api.Parts;
import io.akkord.api.internal.RowCount;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.shuffle.BucketRows;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The operation of a stage in an adaptive query. Its result has the {@link TaskMetrics} as its first part, and a further part for each
 * bucket. The bindings arrive among the inputs, because they may be too large for the tasks that a worker returns.
 *
 * @param sourceRows for each input, the rows to assume of a piece that does not know its count
 * @param isMeasured false for the last stage, whose result is only that of its sink
 */
public record MeasuredTask(StageTask<?> task, List<Long> sourceRows, boolean isMeasured)
        implements Operation2<List<Object>, Integer, Object> {

    @Override
    public Object apply(List<Object> inputs, Integer number) throws SQLException, IOException {
        long start = System.nanoTime();
        List<Partition> pieces = find(Partition.class, inputs).toList();
        Object result = new StageTask<>(
                        task.stage(), find(Binding.class, inputs).toList(), task.engine(), task.sink())
                .apply(pieces, number);
        if (!isMeasured) {
            return result;
        }
        List<Partition> written = find(Partition.class, result).toList();
        TaskMetrics metrics = new TaskMetrics(
                rowsOf(pieces, number),
                written.stream().map(Partition::count).toList(),
                written.stream().mapToLong(MeasuredTask::bytesOf).sum(),
                System.nanoTime() - start);
        return Parts.of(
                Stream.<Object>concat(Stream.of(metrics), written.stream()).toList());
    }

    /** Returns the values of a type in their order, however they are nested in lists and parts. */
    private static <T> Stream<T> find(Class<T> type, Object value) {
        Object unpacked = value instanceof Parts<?> parts ? parts.toList() : value;
        return unpacked instanceof List<?> list
                ? list.stream().flatMap(element -> find(type, element))
                : Stream.of(value).filter(type::isInstance).map(type::cast);
    }

    private long rowsOf(List<Partition> pieces, int number) {
        Iterator<Partition> next = pieces.iterator();
        long rows = 0;
        for (int input = 0; input < sourceRows.size(); input++) {
            for (int left = task.stage().inputs().get(input).piecesFor(number); left > 0; left--) {
                long count = next.next().count();
                rows += count == RowCount.NONE ? sourceRows.get(input) : count;
            }
        }
        return rows;
    }

    private static long bytesOf(Partition written) {
        return written instanceof BucketRows bucket
                ? bucket.bytes()
                : ((Rows) written).parquet().size();
    }
}
