package io.akkord.simulation.check;

import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.simulation.check.SimTask.Kind;
import java.util.List;

/** What the simulation knows of a graph's tasks, apart from the production core. */
public interface Tasks {

    /**
     * What a body calls for.
     *
     * @param answer number of the task whose result it gets
     * @param tasks as it sends them
     */
    record Call(int answer, byte[] tasks) {}

    int size();

    /** As they are submitted, the first one first. */
    List<GraphSegment> segments();

    Kind kind(int task);

    int inputCount(int task);

    int input(int task, int position);

    /** The part that an input names, or {@link io.akkord.core.graph.PartColumn#WHOLE}. */
    int part(int task, int position);

    /** Into how many equal parts the result divides. */
    long partCount(int task);

    OperationSpec operation(int task);

    TaskOptions options(int task);

    boolean hasLiterals(int task, byte[] literals);

    /** How long the body runs, at most. */
    long runNanos(int task);

    /** Size of the result. */
    long bytes(int task);

    /** Length of a small result in messages; of large graphs less than its size, since nobody reads the rest. */
    int encodedBytes(int task);

    /** What the result depends on besides the inputs. */
    long salt(int task);

    /** The encoded tasks that a task returns; empty if it returns a value. */
    default byte[] growth(int task) {
        return new byte[0];
    }

    /** What the body of a task calls for, one after the other; its result depends on the answers as on inputs. */
    default List<Call> calls(int task) {
        return List.of();
    }

    /** Whether the task comes by a call. */
    default boolean isCalled(int task) {
        return false;
    }

    /** The number in the graph of a task that its client has given this one. */
    default int numberOf(int sent) {
        return sent;
    }
}
