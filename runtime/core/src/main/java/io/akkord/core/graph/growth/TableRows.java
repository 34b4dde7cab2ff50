package io.akkord.core.graph.growth;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.TableCodec;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Rows of the graph's tables by their content: whatever grows names the same few operations again and again. */
final class TableRows {

    private final Map<ByteBuffer, Integer> operations = new HashMap<>();
    private final Map<TaskOptions, Integer> options = new HashMap<>();

    /** The row of an operation; {@code next} if it is new, and has that one from now on. */
    int operation(OperationSpec spec, int next) {
        PackedWriter content = new PackedWriter();
        TableCodec.write(content, spec.withProgram(ProgramCode.NONE));
        return operations.computeIfAbsent(ByteBuffer.wrap(content.toBytes()), isNew -> next);
    }

    int options(TaskOptions value, int next) {
        return options.computeIfAbsent(value, isNew -> next);
    }
}
