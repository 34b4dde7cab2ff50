package io.akkord.simulation.check;

import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.simulation.check.SimTask.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the simulation knows of a graph's tasks, apart from the production core. */
public interface Tasks {

    /**
     * What a body calls for.
     *
     * @param answer number of the task whose result it gets
     * @param tasks as it sends them
     */
    record Call(int answer, byte[] tasks, Manner manner) {}

    /** What a body does about a call. */
    enum Manner {
        COMPUTED,
        /** Submitted, and then waited for. */
        JOINED,
        SUBMITTED,
        /** Computed within a time that may be too short. */
        LIMITED,
        /** Computed by the first attempt alone. */
        ABANDONED;

        public boolean isSubmission() {
            return this == JOINED || this == SUBMITTED;
        }

        /** Whether the body's result depends on the answer, and it fails without one. */
        public boolean isRead() {
            return this == COMPUTED || this == JOINED;
        }

        public boolean mayBeCancelled() {
            return this == LIMITED || this == ABANDONED;
        }
    }

    int size();

    /** As they are submitted, the first one first. */
    List<GraphSegment> segments();

    Kind kind(int task);

    int inputCount(int task);

    int input(int task, int position);

    /** The part that an input names, or {@link io.akkord.core.graph.PartColumn#WHOLE}. */
    int part(int task, int position);

    default boolean isExchange(int task) {
        return operation(task).kind() == OperationSpec.Kind.EXCHANGE;
    }

    /** A result that a body is given, or a part of it. */
    record Read(int task, int part) {}

    /** What the body of a task must be given: the producers in place of an exchange, which itself gets nothing. */
    default List<Read> reads(int task) {
        List<Read> reads = new ArrayList<>();
        for (int i = 0; i < inputCount(task) && !isExchange(task); i++) {
            int input = input(task, i);
            int part = part(task, i);
            if (part != PartColumn.WHOLE && isExchange(input)) {
                for (int producer = 0; producer < inputCount(input); producer++) {
                    reads.add(new Read(input(input, producer), part));
                }
            } else {
                reads.add(new Read(input, part));
            }
        }
        return reads;
    }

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

    /** What the body of a task calls for, one after the other. */
    default List<Call> calls(int task) {
        return List.of();
    }

    default boolean makesCalls(int task) {
        return !calls(task).isEmpty();
    }

    /** Equal for encoded calls that differ at most in their options. */
    default long identity(byte[] call) {
        return SegmentCodec.digest(call);
    }

    /** Equal for encoded calls that differ at most in their options and arguments; never 0. */
    default long shape(byte[] call) {
        return identity(call) | 1;
    }

    /** Whether results follow from the graph alone, so that the {@link Oracle} knows them. */
    default boolean isPredictable() {
        return true;
    }

    /** Whether the task may fail for good by its own code. */
    default boolean mayFail(int task) {
        return kind(task) == Kind.FAILING;
    }

    /** How the task is called for; empty if it is not. */
    default Optional<Manner> manner(int task) {
        return Optional.empty();
    }

    /** The number in the graph of a task that its client has given this one. */
    default int numberOf(int sent) {
        return sent;
    }
}
