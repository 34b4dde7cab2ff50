package io.akkord.simulation.scenario;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.simulation.check.SimTask;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Makes of a drawn graph one that grows by itself. Its client sends the first tasks and one that returns the next ones, of which the
 * last returns those after them, and so on; and a reader of what comes out in the end, which has no number until then. One
 * growth follows the other, so that each task has the same number whatever happens.
 */
public final class GrowingTasks {

    private static final long RUN_NANOS = SimRandom.MILLI;

    private final List<SimTask> drawn;
    /** Where generations end, in drawn numbers; the last one is that of all. */
    private final int[] ends;

    private final Map<Integer, byte[]> growths = new HashMap<>();

    private GrowingTasks(List<SimTask> drawn, int[] ends) {
        this.drawn = drawn;
        this.ends = ends;
    }

    /** The same work, most of it returned by tasks. */
    public static SimGraph of(SimGraph graph, long seed) {
        SimRandom dice = new SimRandom(seed + 0x6A09E667L);
        int size = graph.size();
        int[] ends = IntStream.concat(
                        IntStream.range(0, dice.between(1, 4)).map(cut -> 1 + dice.between(0, size - 2)),
                        IntStream.of(size))
                .sorted()
                .distinct()
                .toArray();
        return new GrowingTasks(graph.tasks(), ends).make(graph.partSeed());
    }

    private SimGraph make(long partSeed) {
        int sent = ends[0] + 1;
        int last = drawn.size() + ends.length - 1;
        SimGraph graph = new SimGraph(partSeed, growths, client -> client == sent ? last : client);
        for (int generation = 0; generation < ends.length; generation++) {
            for (int task = begin(generation); task < ends[generation]; task++) {
                graph.tasks().add(renumbered(drawn.get(task)));
            }
            if (generation < ends.length - 1) {
                graph.tasks().add(pure(grower(generation), readLater(generation)));
                growths.put(grower(generation), new byte[0]);
            }
        }
        graph.tasks().add(pure(last, new int[] {last - 1, 0}));
        for (int generation = 0; generation < ends.length - 1; generation++) {
            growths.put(grower(generation), growth(graph, generation));
        }
        List<SimTask> first = new ArrayList<>(graph.tasks().subList(0, sent));
        first.add(graph.tasks().get(last));
        graph.segments()
                .add(graph.segment(
                        first,
                        0,
                        true,
                        input -> input == last - 1 ? grower(0) : input,
                        new int[] {0, sent},
                        List.of("first", "last")));
        return graph;
    }

    private int begin(int generation) {
        return generation == 0 ? 0 : ends[generation - 1];
    }

    /** Number of the task that returns the next generation. */
    private int grower(int generation) {
        return ends[generation] + generation;
    }

    private int number(int drawnNumber) {
        int generation = 0;
        while (drawnNumber >= ends[generation]) {
            generation++;
        }
        return drawnNumber + generation;
    }

    private SimTask renumbered(SimTask task) {
        return new SimTask(
                number(task.number()),
                Arrays.stream(task.inputs()).map(this::number).toArray(),
                task.literal(),
                task.kind(),
                task.runNanos(),
                task.bytes());
    }

    private static SimTask pure(int number, int[] inputs) {
        return new SimTask(number, inputs, new byte[0], SimTask.Kind.PURE, RUN_NANOS, Long.BYTES);
    }

    /** Tasks up to this generation that later ones read. */
    private int[] readLater(int generation) {
        return drawn.subList(ends[generation], drawn.size()).stream()
                .flatMapToInt(task -> Arrays.stream(task.inputs()))
                .filter(input -> input < ends[generation])
                .map(this::number)
                .sorted()
                .distinct()
                .toArray();
    }

    /** The next generation with the task that returns the one after it, as the value of the task that returns it. */
    private byte[] growth(SimGraph graph, int generation) {
        int[] inputs = readLater(generation);
        int from = grower(generation) + 1;
        boolean isLast = generation == ends.length - 2;
        int to = isLast ? graph.size() - 1 : grower(generation + 1) + 1;
        GraphSegment segment = graph.segment(
                graph.tasks().subList(from, to),
                inputs.length,
                true,
                input -> input < from ? Arrays.binarySearch(inputs, input) : inputs.length + input - from,
                new int[] {inputs.length + to - 1 - from},
                List.of(""));
        byte[] encoded = SegmentCodec.encode(segment);
        return new PackedWriter().oneByte(0x10).bytes(encoded).toBytes();
    }
}
