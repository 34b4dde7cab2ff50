package io.akkord.core.graph.growth;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import java.util.List;

/**
 * How a {@linkplain io.akkord.core.graph.OperationSpec.Kind#chooses choice} was decided.
 *
 * @param vertex of the choice, as in {@link LateTasks}
 * @param input the position of the chosen input, {@link #FAILED} or {@link #CANCELLED}
 * @param failure the encoded failure that is recovered from; otherwise empty
 */
public record Decided(int vertex, int input, byte[] failure) {

    /** The task recovers from a failure. */
    public static final int FAILED = -1;

    /** The task was cancelled, and its clean-up begins. */
    public static final int CANCELLED = -2;

    public static Decided chosen(int vertex, int input) {
        return new Decided(vertex, input, new byte[0]);
    }

    public static Decided recovering(int vertex, Failure failure) {
        return new Decided(
                vertex, FAILED, FailureCodec.write(new PackedWriter(), failure).toBytes());
    }

    /** The literal of the task is this encoded value. */
    public static Decided giving(int vertex, byte[] value) {
        return new Decided(vertex, FAILED, value);
    }

    public static Decided cleaningUp(int vertex) {
        return new Decided(vertex, CANCELLED, new byte[0]);
    }

    /** The literals with which the task runs. It has one if it recovers from a failure, or if its time is over. */
    byte[] literals(OperationSpec.Kind kind) {
        boolean hasLiteral = input == FAILED || (kind == OperationSpec.Kind.WITHIN && input == 1);
        return LiteralBlock.encode(hasLiteral ? List.of(new LiteralBlock.Entry(0, 0, failure)) : List.of());
    }
}
