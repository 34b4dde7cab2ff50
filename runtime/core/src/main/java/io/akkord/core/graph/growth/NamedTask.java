package io.akkord.core.graph.growth;

import java.util.OptionalInt;

/** What a name stands for in a graph. */
public sealed interface NamedTask {

    /** The task with this number has the value. */
    record Known(int task) implements NamedTask {}

    /**
     * There is such a task, and it has no number yet.
     *
     * @param vertex the task that is to return it, or the late task itself: see {@link LateTasks}
     * @param failed a growing task that it waits for, and that will never return any; empty if there is none
     */
    record Late(int vertex, OptionalInt failed) implements NamedTask {}

    /** The graph has no such task. */
    record Unknown() implements NamedTask {}
}
