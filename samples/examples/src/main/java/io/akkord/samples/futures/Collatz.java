package io.akkord.samples.futures;

import io.akkord.api.AsCompleted;
import io.akkord.api.OpenGraph;
import io.akkord.api.Session;
import io.akkord.api.TaskFuture;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Takes the results for a thousand inputs as they are completed. */
public final class Collatz {
    public record Orbit(int start, int steps) {}

    private Collatz() {}

    public static Orbit orbit(int start) {
        long steps = LongStream.iterate(start, n -> n > 1, n -> n % 2 == 0 ? n / 2 : 3 * n + 1)
                .count();
        return new Orbit(start, (int) steps);
    }

    public static void forEach(Session akkord, Consumer<Orbit> reader) {
        List<Integer> starts = IntStream.rangeClosed(1, 1_000).boxed().toList();
        try (OpenGraph graph = akkord.open()) {
            for (TaskFuture<Orbit> done : AsCompleted.of(graph.map(Collatz::orbit, starts))) {
                reader.accept(done.await());
            }
        }
    }
}
