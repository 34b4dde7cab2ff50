package io.akkord.simulation.scenario;

import io.akkord.core.collection.IntList;
import io.akkord.simulation.check.SimTask;
import io.akkord.simulation.engine.SimRandom;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Turns some drawn tasks into exchanges, and most tasks behind them into their readers. A producer may occur twice, or in several exchanges. */
final class ExchangingTasks {
    private ExchangingTasks() {}

    static void addTo(List<SimTask> tasks, long seed) {
        SimRandom dice = new SimRandom(seed + 0x510E527FL);
        int width = dice.oneOf(2, 5, 20);
        IntList exchanges = new IntList();
        for (int number = 1; number < tasks.size(); number++) {
            SimTask task = tasks.get(number);
            if (number % (width + 1) == width) {
                int[] producers = IntStream.range(0, dice.between(1, 2 * width))
                        .map(any -> Math.max(0, task.number() - dice.between(1, dice.oneOf(width, width, 3 * width))))
                        .toArray();
                tasks.set(
                        number,
                        new SimTask(
                                number, producers, new byte[0], SimTask.Kind.EXCHANGE, task.runNanos(), task.bytes()));
                exchanges.add(number);
            } else if (!exchanges.isEmpty() && dice.chance(0.8)) {
                IntStream kept = Arrays.stream(task.inputs()).filter(any -> dice.chance(0.3));
                IntStream read = IntStream.range(0, dice.oneOf(1, 1, 2))
                        .map(any -> exchanges.get(Math.max(0, exchanges.size() - dice.oneOf(1, 1, 1, 2))));
                tasks.set(
                        number,
                        new SimTask(
                                number,
                                IntStream.concat(read, kept).toArray(),
                                new byte[0],
                                task.kind(),
                                task.runNanos(),
                                task.bytes()));
            }
        }
    }
}
