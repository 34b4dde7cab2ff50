package io.akkord.execution.call;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.packed.Sha256;
import io.akkord.core.replay.Markers;
import io.akkord.execution.code.GraphCode;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What makes two calls the same: their operations, keys and decoded arguments, and how these are connected. Options are no part of
 * it, nor what the compiler has fused or inlined because of them, nor the length of a delay or of a wait for a signal.
 *
 * @param shape the hash without arguments and keys; never 0
 */
record CallIdentity(ByteBuffer hash, long shape) {

    /** Of an encoded call, as the present classes read it. */
    static CallIdentity of(byte[] tasks, GraphCode code) {
        GraphSegment call = Growth.ofCall(tasks);
        byte[] shape = new Hashing(call, code, null).ofOutput();
        return new CallIdentity(
                ByteBuffer.wrap(new Hashing(call, code, value -> asPresentClasses(value, code)).ofOutput()),
                ByteBuffer.wrap(shape).getLong() | 1);
    }

    private static byte[] asPresentClasses(byte[] encoded, GraphCode code) {
        try {
            return code.codec().encode(code.codec().decodeOwn(encoded));
        } catch (UndecodableException | OperationRefusedException ofOtherClasses) {
            return encoded;
        }
    }

    /**
     * Whether a call is a recorded one, except for members that the body's arguments have and the recorded call lacks. During a deploy,
     * a stored workflow may have begun on a worker of an earlier release, which dropped what it did not know.
     */
    static boolean differsByDropped(byte[] recorded, byte[] call, List<byte[]> arguments, GraphCode code) {
        List<byte[]> earlier = new ArrayList<>();
        byte[] before = new Hashing(Growth.ofCall(recorded), code, value -> {
                    earlier.add(value);
                    return ValueCodec.contentAsIn(List.of(), List.of(), value);
                })
                .ofOutput();
        return Arrays.equals(
                before,
                new Hashing(Growth.ofCall(call), code, value -> ValueCodec.contentAsIn(earlier, arguments, value))
                        .ofOutput());
    }

    /**
     * Finds the tasks of a call in the recorded call that it repeats, which other options may have fused differently.
     *
     * @return for each index in {@code call}, the index in {@code recorded}, or -1
     */
    static int[] indexesIn(GraphSegment recorded, GraphSegment call, GraphCode code) {
        Map<ByteBuffer, Deque<Integer>> byShape = new HashMap<>();
        byte[][] shapes = new Hashing(recorded, code, null).ofTasks();
        for (int index = 0; index < shapes.length; index++) {
            byShape.computeIfAbsent(ByteBuffer.wrap(shapes[index]), any -> new ArrayDeque<>())
                    .add(index);
        }
        return Arrays.stream(new Hashing(call, code, null).ofTasks())
                .map(shape -> byShape.getOrDefault(ByteBuffer.wrap(shape), new ArrayDeque<>())
                        .poll())
                .mapToInt(index -> index == null ? -1 : index)
                .toArray();
    }

    /** Hashes the tasks in their order, each with the hashes of its arguments. */
    private static final class Hashing {

        private static final byte[] NOTHING = {};

        private final GraphSegment call;
        private final GraphCode code;
        private final @Nullable UnaryOperator<byte[]> content;
        private final boolean withArguments;
        private final byte[][] hashes;
        private final Map<Integer, byte[]> operations = new HashMap<>();

        /** @param content gives what counts of an argument; null if arguments and keys do not count */
        Hashing(GraphSegment call, GraphCode code, @Nullable UnaryOperator<byte[]> content) {
            this.call = call;
            this.code = code;
            this.content = content;
            this.withArguments = content != null;
            this.hashes = new byte[call.taskCount()][];
        }

        byte[] ofOutput() {
            return hash(new PackedWriter().text(call.outputNames().get(0)).bytes(ofTasks()[call.outputs()[0]]));
        }

        byte[][] ofTasks() {
            for (int task = 0; task < hashes.length; task++) {
                int keyed = withArguments ? Arrays.binarySearch(call.keyedTasks(), task) : -1;
                hashes[task] = keyed < 0
                        ? ofTask(task)
                        : hash(new PackedWriter()
                                .bytes(ofTask(task))
                                .text(call.keys().get(keyed)));
            }
            return hashes;
        }

        private byte[] ofTask(int task) {
            int row = call.operations()[task];
            OperationSpec operation = call.operationTable().get(row);
            List<LiteralBlock.Entry> literals = LiteralBlock.decode(call.literalsOf(task));
            if (operation.kind() == OperationSpec.Kind.CONSTANT
                    && operation.methodName().isEmpty()) {
                return ofValue(literals.get(0).value());
            }
            int[] steps = operation.kind() == OperationSpec.Kind.FUSED ? operation.steps() : new int[] {row};
            byte[] result = ofStep(steps[0], 0, literals, inputs(task));
            for (int step = 1; step < steps.length; step++) {
                result = ofStep(steps[step], step, literals, List.of(result));
            }
            return result;
        }

        private List<byte[]> inputs(int task) {
            return IntStream.range(call.inputOffsets()[task], call.inputOffsets()[task + 1])
                    .mapToObj(at -> {
                        int part = PartColumn.get(call.inputParts(), at);
                        byte[] whole = hashes[call.inputs()[at]];
                        return part == PartColumn.WHOLE
                                ? whole
                                : hash(new PackedWriter().bytes(whole).signed(part));
                    })
                    .toList();
        }

        /** The inputs fill the places that the literals leave. */
        private byte[] ofStep(int row, int step, List<LiteralBlock.Entry> literals, List<byte[]> inputs) {
            OperationSpec operation = call.operationTable().get(row);
            TreeMap<Integer, byte[]> arguments = new TreeMap<>();
            literals.stream()
                    .filter(literal -> literal.step() == step)
                    .forEach(literal -> arguments.put(
                            literal.position(),
                            operation.kind() == OperationSpec.Kind.AWAIT && literal.position() == 0
                                    ? ofAwaited(literal)
                                    : ofValue(literal.value())));
            int place = 0;
            for (byte[] input : inputs) {
                while (arguments.containsKey(place)) {
                    place++;
                }
                arguments.put(place, input);
            }
            PackedWriter out =
                    new PackedWriter().bytes(operations.computeIfAbsent(row, isNew -> ofOperation(operation)));
            arguments.values().forEach(out::bytes);
            return hash(out);
        }

        private byte[] ofOperation(OperationSpec operation) {
            Declaration declared = code.resolver().declarationOf(operation).orElse(null);
            if (declared != null) {
                // Which bean runs it may change like its class, but a receiver that is a value is an argument.
                PackedWriter name = new PackedWriter().text(declared.toString());
                for (PackedReader captured = new PackedReader(operation.captured()); !captured.atEnd(); ) {
                    Optional.of(captured.bytes())
                            .filter(value -> InstanceReferences.decode(value).isEmpty())
                            .ifPresent(value -> name.bytes(ofValue(value)));
                }
                return hash(name);
            }
            PackedWriter out = new PackedWriter()
                    .unsigned(operation.kind().ordinal())
                    .text(operation.className())
                    .text(code.resolver().stableName(operation))
                    .text(operation.signature());
            if (Markers.isAction(operation)) {
                out.bytes(withArguments ? operation.captured() : NOTHING);
            } else if (operation.methodName().isEmpty()) {
                out.bytes(operation.captured().length == 0 ? NOTHING : ofValue(operation.captured()));
            } else {
                for (PackedReader captured = new PackedReader(operation.captured()); !captured.atEnd(); ) {
                    out.bytes(ofValue(captured.bytes()));
                }
            }
            return hash(out);
        }

        private byte[] ofAwaited(LiteralBlock.Entry literal) {
            Awaited awaited = AwaitedCodec.decode(LiteralBlock.encode(List.of(literal)));
            if (awaited instanceof Awaited.Signal signal) {
                return AwaitedCodec.encode(new Awaited.Signal(
                        signal.name(), signal.type(), signal.limit().map(any -> Duration.ZERO)));
            }
            return awaited instanceof Awaited.Delay || !withArguments ? NOTHING : literal.value();
        }

        private byte[] ofValue(byte[] encoded) {
            return content == null ? NOTHING : Sha256.of(content.apply(encoded));
        }

        private static byte[] hash(PackedWriter content) {
            return Sha256.of(content.toBytes());
        }
    }
}
