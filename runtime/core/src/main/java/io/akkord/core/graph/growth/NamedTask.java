package io.akkord.core.graph.growth;

/** What a name stands for in a graph. */
public sealed interface NamedTask {

    /** The task with this number has the value. */
    record Known(int task) implements NamedTask {}

    /**
     * There is such a task, and it has no number yet.
     *
     * @param vertex the task that is to return it, or the late task itself: see {@link LateTasks}
     */
    record Late(int vertex) implements NamedTask {}

    /** The graph has no such task. */
    record Unknown() implements NamedTask {}

    /** What a client is told in addition if a graph that is still running does not know a name. */
    String NOT_YET =
            "; the graph has not ended, so the task may not be there yet: a flatMap or a method can add it later";
}
