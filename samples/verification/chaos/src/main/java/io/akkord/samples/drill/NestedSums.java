package io.akkord.samples.drill;

import io.akkord.api.Graph;
import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The sum of the numbers below {@code tasks}: the task of each waits for that of the next one in its chain.
 *
 * @param trace what a task leaves when its wait is over
 */
public record NestedSums(int tasks, int chains, Trace trace) implements Operation1<Integer, Long>, DrillWork {

    @Override
    public Long apply(Integer number) throws Exception {
        long rest = number + chains < tasks ? Session.current().compute(from(number + chains)) : 0;
        trace.leave(number);
        return number + rest;
    }

    private Task<Long> from(int number) {
        return Task.call(this, number).withKey("from-" + number);
    }

    @Override
    public Graph graph(Session akkord) {
        return Graph.of(
                Task.fold(IntStream.range(0, chains).mapToObj(this::from).toList(), Long::sum));
    }

    @Override
    public int wrong(Map<String, Object> outputs) {
        return Long.valueOf(tasks * (tasks - 1L) / 2).equals(outputs.get("result")) ? 0 : 1;
    }
}
