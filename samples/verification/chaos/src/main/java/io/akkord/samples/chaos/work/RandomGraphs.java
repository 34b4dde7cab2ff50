package io.akkord.samples.chaos.work;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Draws graphs by a seed: shape, size, kinds and options. The same seed draws the same ones in the same order. */
public final class RandomGraphs {

    private static final int FEWEST = 150;
    private static final int SPREAD = 1_200;
    /** Work of one graph: so many slot milliseconds, and up to so many more. */
    private static final int LEAST_WORK = 12_000;

    private static final int MORE_WORK = 25_000;
    private static final int MOST_MILLIS = 60;
    /** Of a hundred tasks. */
    private static final int LARGE = 12;

    private static final int STORED = 15;
    private static final int IMPURE = 17;
    private static final int EFFECT = 20;
    private static final int FRAIL = 21;
    private static final int GROWN = 24;
    /** Of three graphs that complete. */
    private static final int GROWING = 1;

    private final SplittableRandom random;
    private final Path directory;
    private int count;

    /**
     * Draws the same for the same seed.
     *
     * @param directory for what tasks note
     */
    public RandomGraphs(long seed, Path directory) {
        this.random = new SplittableRandom(seed);
        this.directory = directory;
    }

    /** A graph that completes. */
    public RandomGraph next() {
        return draw(
                Shape.values()[count % Shape.values().length],
                FEWEST + random.nextInt(SPREAD),
                0,
                random.nextInt(3) < GROWING);
    }

    /** A graph that throws each kind of error, for good and so that a second try helps, and fails. */
    public RandomGraph withErrors() {
        return draw(Shape.CHANCE, FEWEST, UserError.values().length, false);
    }

    private RandomGraph draw(Shape shape, int tasks, int fatal, boolean grows) {
        String id = "chaos-" + (++count);
        List<int[]> inputs = new ArrayList<>();
        List<TaskKind> kinds = new ArrayList<>();
        for (int number = 0; number < tasks; number++) {
            inputs.add(number < 2 * fatal ? new int[0] : beside(fatal, shape.inputs(number, random)));
            kinds.add(number < fatal ? TaskKind.FATAL : number < 2 * fatal ? TaskKind.FRAIL : kind());
        }
        int work = LEAST_WORK + random.nextInt(MORE_WORK);
        return new RandomGraph(
                id,
                (fatal > 0 ? "errors" : shape.name().toLowerCase(Locale.ROOT)) + (grows ? ", growing" : ""),
                options(id),
                random.nextLong(),
                Math.clamp(work / tasks, 1, MOST_MILLIS),
                notes(id),
                inputs,
                kinds,
                grows);
    }

    /** Nobody reads what fails, so that everything else is done. */
    private static int[] beside(int fatal, int[] inputs) {
        return Arrays.stream(inputs)
                .map(input -> input < fatal ? input + fatal : input)
                .distinct()
                .toArray();
    }

    private TaskKind kind() {
        int draw = random.nextInt(100);
        if (draw < LARGE) {
            return TaskKind.LARGE;
        }
        if (draw < STORED) {
            return TaskKind.STORED;
        }
        if (draw < IMPURE) {
            return TaskKind.IMPURE;
        }
        if (draw < EFFECT) {
            return TaskKind.EFFECT;
        }
        if (draw < FRAIL) {
            return TaskKind.FRAIL;
        }
        return draw < GROWN ? TaskKind.GROWN : TaskKind.SMALL;
    }

    private GraphOptions options(String id) {
        Durability[] kept = {Durability.RECORDED, Durability.CHECKPOINTED_BY_COST, Durability.CHECKPOINTED};
        GraphOptions options = GraphOptions.DEFAULT
                .withId(id)
                .withSeed(random.nextLong())
                .withDurability(kept[random.nextInt(kept.length)])
                .withSharding(ShardingStrategy.values()[random.nextInt(ShardingStrategy.values().length)])
                .withOrdering(Ordering.values()[random.nextInt(Ordering.values().length)]);
        return random.nextBoolean() ? options : options.withoutFusion();
    }

    private String notes(String id) {
        try {
            return Files.createDirectories(directory.resolve(id))
                    .toAbsolutePath()
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
