package io.akkord.samples.chaos.work;

import io.akkord.api.Operation2;
import io.akkord.api.Task;
import java.util.List;

/** Returns the task that does the work. */
public record Grower(Body body) implements Operation2<Integer, List<byte[]>, Task<byte[]>> {

    @Override
    public Task<byte[]> apply(Integer number, List<byte[]> inputs) {
        return Task.combine(new StepOfMany(body), Task.literal(number), Task.literal(inputs));
    }
}
