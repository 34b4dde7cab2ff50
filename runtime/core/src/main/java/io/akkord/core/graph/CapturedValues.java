package io.akkord.core.graph;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.packed.LayoutHeader;
import java.util.ArrayList;
import java.util.List;

/** Takes apart what an operation has captured. */
public final class CapturedValues {
    private CapturedValues() {}

    /**
     * The encoded arguments of a method, or the one object that is the function.
     *
     * @throws IllegalArgumentException if they are malformed
     */
    public static List<byte[]> of(OperationSpec operation) {
        if (isOne(operation)) {
            return List.of(operation.captured());
        }
        List<byte[]> values = new ArrayList<>();
        for (PackedReader in = new PackedReader(operation.captured()); !in.atEnd(); ) {
            values.add(in.bytes());
        }
        return values;
    }

    private static boolean isOne(OperationSpec operation) {
        return (operation.className().isEmpty() && !operation.isDeclared())
                || operation.methodName().isEmpty();
    }

    /** The operation as a cluster of the oldest version has it, but for its fingerprint. */
    public static OperationSpec withoutLayouts(OperationSpec operation) {
        PackedWriter arguments = new PackedWriter();
        of(operation).forEach(value -> arguments.bytes(LayoutHeader.strip(value)));
        return new OperationSpec(
                operation.kind(),
                operation.className(),
                operation.methodName(),
                operation.signature(),
                operation.methodKind(),
                isOne(operation) ? LayoutHeader.strip(operation.captured()) : arguments.toBytes(),
                operation.fingerprint(),
                operation.lambda(),
                operation.steps(),
                operation.program(),
                operation.statics());
    }
}
