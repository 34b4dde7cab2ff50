package io.akkord.core.graph.growth;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * The tasks that a task has returned, as its result: a segment of their own, whose only output stands for the result. Its first
 * numbers are the inputs of the task that returned it. As a value it is an array of bytes, and stored like any other.
 */
public final class Growth {

    /** A growth or a call travels and is journaled as a whole. This leaves room for three arguments of 16 MiB. */
    private static final int MOST_BYTES = 64 << 20;

    /** The name of the output of what a body submits. That of what it computes, or returns, is empty. */
    public static final String SUBMITTED = "submitted";

    /** How {@code ValueCodec} marks an array of bytes; its length follows. */
    private static final int BYTES = 0x10;

    /** The first byte of a zlib stream. No format of {@link SegmentCodec} has this number. */
    private static final int ZLIB = 0x78;

    private static final int MOST_INFLATED_BYTES = 64 << 20;

    private Growth() {}

    /** Says by how much encoded tasks exceed what a task can add at once; empty if they fit. */
    public static Optional<String> excess(byte[] tasks) {
        return tasks.length <= MOST_BYTES
                ? Optional.empty()
                : Optional.of("take " + tasks.length + " bytes with their arguments, and at most " + MOST_BYTES
                        + " can be added at once");
    }

    /** Encodes an array of bytes as {@code ValueCodec} does. */
    public static byte[] asValue(byte[] bytes) {
        return new PackedWriter().oneByte(BYTES).bytes(bytes).toBytes();
    }

    /** The reverse of {@link #asValue}. */
    public static byte[] fromValue(byte[] value) {
        PackedReader in = new PackedReader(value);
        if (in.oneByte() != BYTES) {
            throw new IllegalArgumentException("the result of a growing task does not contain tasks");
        }
        return in.bytes();
    }

    /** Compresses an encoded segment. */
    public static byte[] compressed(byte[] segment) {
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(segment))) {
            return segment.length > MOST_INFLATED_BYTES ? segment : in.readAllBytes();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static byte[] inflated(byte[] stored) {
        if (stored.length == 0 || stored[0] != ZLIB) {
            return stored;
        }
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(stored))) {
            return in.readNBytes(MOST_INFLATED_BYTES);
        } catch (IOException damaged) {
            throw new IllegalArgumentException("the compressed tasks are damaged", damaged);
        }
    }

    /**
     * The segment in an encoded result.
     *
     * @param inputs how many the task has
     * @throws IllegalArgumentException if it is damaged
     */
    static GraphSegment of(byte[] result, int inputs) {
        return standingAlone(inflated(fromValue(result)), inputs);
    }

    /** The segment of an encoded call, which reads nothing of the graph. */
    public static GraphSegment ofCall(byte[] call) {
        return standingAlone(CallHeader.tasksOf(call), 0);
    }

    /** The tasks join a graph, whose program they share. */
    private static GraphSegment standingAlone(byte[] encoded, int inputs) {
        GraphSegment segment = SegmentCodec.decode(encoded);
        if (segment.firstTask() != inputs
                || segment.firstOperation() + segment.firstOptions() > 0
                || segment.outputs().length != 1) {
            throw new IllegalArgumentException("the tasks are not self-contained");
        }
        return segment.program().equals(ProgramCode.NONE) ? segment : segment.withProgram(ProgramCode.NONE);
    }
}
