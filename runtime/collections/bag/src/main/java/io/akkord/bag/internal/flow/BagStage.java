package io.akkord.bag.internal.flow;

import io.akkord.api.Operation2;
import java.util.Iterator;
import java.util.List;

/**
 * The operation of a bag's tasks: all that happens to a partition between two exchanges. It is stored once for all partitions, whose
 * tasks differ in their number and inputs only. The inputs are one list, so that the compiler fuses their gathering with this.
 *
 * @param steps the first takes the inputs as its records
 * @param broadcasts so many inputs at the front are the same for all partitions, and no records
 * @param spillBytes the most that {@link StageScope#memory()} may be
 */
public record BagStage<R>(List<BagStep<?, ?>> steps, Ending<?, R> ending, int broadcasts, long spillBytes)
        implements Operation2<Integer, List<Object>, R> {
    @Override
    public R apply(Integer partition, List<Object> inputs) throws Exception {
        try {
            return run(partition, inputs, ending);
        } catch (Ending.Restart restart) {
            return run(partition, inputs, restart.other);
        }
    }

    @SuppressWarnings("unchecked") // the plan has put together only what fits
    private R run(int partition, List<Object> inputs, Ending<?, ?> last) throws Exception {
        try (StageScope scope = new StageScope(partition, inputs.subList(0, broadcasts), spillBytes)) {
            Iterator<?> records = inputs.listIterator(broadcasts);
            for (BagStep<?, ?> step : steps) {
                records = ((BagStep<Object, ?>) step).apply((Iterator<Object>) records, scope);
            }
            return ((Ending<Object, R>) last).finish((Iterator<Object>) records, scope);
        }
    }

    /** A task of its own for a checkpoint, since one with a checkpoint is fused with nothing. */
    public static <T> T checkpoint(T result) {
        return result;
    }
}
