package io.akkord.simulation.scenario;

import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.Growth;
import io.akkord.simulation.check.SimTask;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Makes of a drawn graph one whose bodies wait. It is cut into stretches, of which the client sends the first. Each further one is
 * called for by a task of the stretch before, or by the task that called for that, afterwards. So one call follows the other, and each
 * task has the same number whatever happens.
 */
public final class CallingTasks {

    private CallingTasks() {}

    /** The same tasks, without the edges between stretches. */
    public static SimGraph of(SimGraph drawn, long seed) {
        SimRandom dice = new SimRandom(seed + 0x3C6EF372L);
        SimGraph graph = new SimGraph(drawn.partSeed());
        int to = dice.between(1, drawn.size() - 1);
        graph.segments().add(stretch(drawn, graph, 0, to, "last"));
        int caller = dice.between(0, to - 1);
        while (to < drawn.size()) {
            int from = to;
            to = dice.chance(0.3) ? drawn.size() : dice.between(from + 1, drawn.size());
            Tasks.Manner manner = manner(dice, to == drawn.size());
            GraphSegment tasks = stretch(drawn, graph, from, to, manner.isSubmission() ? Growth.SUBMITTED : "");
            graph.addCall(caller, new Tasks.Call(to - 1, SegmentCodec.encode(tasks), manner));
            caller = dice.chance(0.4) ? caller : dice.between(from, to - 1);
        }
        return graph;
    }

    /** Only the last stretch may be left out. */
    private static Tasks.Manner manner(SimRandom dice, boolean last) {
        return last
                ? dice.oneOf(Tasks.Manner.values())
                : dice.oneOf(Tasks.Manner.COMPUTED, Tasks.Manner.JOINED, Tasks.Manner.SUBMITTED);
    }

    /** Adds tasks to the graph, and gives them as a segment that stands by itself: its last task reads what no other one does. */
    private static GraphSegment stretch(SimGraph drawn, SimGraph graph, int from, int to, String output) {
        BitSet unread = new BitSet();
        for (SimTask task : drawn.tasks().subList(from, to)) {
            int[] inputs = task.number() == to - 1
                    ? unread.stream().toArray()
                    : Arrays.stream(task.inputs())
                            .filter(input -> input >= from)
                            .toArray();
            Arrays.stream(inputs).forEach(unread::clear);
            unread.set(task.number());
            graph.tasks()
                    .add(new SimTask(task.number(), inputs, new byte[0], task.kind(), task.runNanos(), task.bytes()));
        }
        return graph.segment(
                graph.tasks().subList(from, to),
                0,
                true,
                input -> input - from,
                new int[] {to - 1 - from},
                List.of(output));
    }
}
