package io.akkord.core.graph.growth;

import java.util.stream.IntStream;

/** The tasks of a graph with their edges, whether they have numbers or are {@linkplain LateTasks late}. */
public interface Vertices {

    LateTasks lateTasks();

    /** The vertices that one reads, once for each time. */
    IntStream inputs(int vertex);

    /** The vertices that read one, once for each time, with the late requests for its result. */
    IntStream readers(int vertex);

    /** Those of the {@link #readers} that have no number. */
    IntStream lateReaders(int vertex);

    /** The vertex that stands for the answer to a call. */
    int answerOf(int call);

    /** Whether there is, or was, a task that {@linkplain io.akkord.core.graph.OperationSpec.Kind#chooses chooses}. */
    boolean hasChoices();

    /** What the tasks of calls have become. */
    CalledTasks calledTasks();
}
