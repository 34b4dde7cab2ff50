package io.akkord.table.internal.stage;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Sink;
import java.util.List;

/**
 * What an action makes of the last stage of a query. Implementations are records, because an adaptive query builds that stage on a
 * worker.
 *
 * @param <P> the result for one partition
 */
public interface Output<P, R> {

    Sink<P> sink();

    /** Combines the results of all partitions, which are in the order of the rows. */
    Task<R> of(List<Task<P>> partitions);
}
