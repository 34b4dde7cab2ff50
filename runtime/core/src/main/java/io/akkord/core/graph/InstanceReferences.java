package io.akkord.core.graph;

import io.akkord.api.internal.bytes.PackedReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * References to instances, such as Spring beans, among the captured arguments of an operation. An instance is not sent: the
 * worker that runs the task uses its own one of that name.
 */
public final class InstanceReferences {
    /** The fingerprint that a worker reports for an operation if it lacks one of its instances. */
    public static final long MISSING = -1;

    /** No encoded value begins with this byte. */
    private static final byte TAG = -1;

    private InstanceReferences() {}

    /** The bytes that stand in the place of an encoded argument. */
    public static byte[] encode(String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + text.length).put(TAG).put(text).array();
    }

    /** The name that a captured argument refers to; empty if the argument is a value. */
    public static Optional<String> decode(byte[] argument) {
        return argument.length > 0 && argument[0] == TAG
                ? Optional.of(new String(argument, 1, argument.length - 1, StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** The names of the instances that an operation has captured. */
    public static List<String> in(OperationSpec operation) {
        if (operation.captured().length == 0 || operation.methodKind() == 0) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (PackedReader in = new PackedReader(operation.captured()); !in.atEnd(); ) {
            decode(in.bytes()).ifPresent(names::add);
        }
        return names;
    }
}
