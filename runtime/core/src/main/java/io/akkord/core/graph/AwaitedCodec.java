package io.akkord.core.graph;

import io.akkord.api.GraphId;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What a task waits for as bytes, which are its first literal: a tag, then the fields. Times are milliseconds, rounded up. */
public final class AwaitedCodec {

    private static final int DELAY = 0;
    private static final int TIME = 1;
    private static final int SIGNAL = 2;
    private static final int RESULT = 3;
    private static final int RUN_TIME = 4;
    private static final int RUNS = 5;

    private static final long ALMOST_A_MILLI = 999_999;

    private AwaitedCodec() {}

    public static byte[] encode(Awaited awaited) {
        PackedWriter out = new PackedWriter();
        switch (awaited) {
            case Awaited.Delay delay -> out.oneByte(DELAY).unsigned(millis(delay.length()));
            case Awaited.Time time ->
                out.oneByte(TIME)
                        .signed(time.instant().plusNanos(ALMOST_A_MILLI).toEpochMilli());
            case Awaited.Signal signal -> {
                out.oneByte(SIGNAL).text(signal.name()).text(signal.type());
                signal.limit().ifPresent(limit -> out.unsigned(millis(limit)));
            }
            case Awaited.Result result ->
                out.oneByte(RESULT)
                        .text(result.graph().value())
                        .text(result.key())
                        .text(result.type());
            default -> out.oneByte(awaited instanceof Awaited.RunTime ? RUN_TIME : RUNS);
        }
        return out.toBytes();
    }

    private static long millis(Duration length) {
        return length.plusNanos(ALMOST_A_MILLI).toMillis();
    }

    /**
     * What the task with this {@link LiteralBlock} waits for.
     *
     * @throws IllegalArgumentException if it says nothing of the kind
     */
    public static Awaited decode(byte[] literals) {
        if (literals.length == 0) {
            throw new IllegalArgumentException("a task waits, and does not say for what");
        }
        PackedReader in =
                new PackedReader(LiteralBlock.decode(literals).getFirst().value());
        int tag = in.oneByte();
        return switch (tag) {
            case DELAY -> new Awaited.Delay(Duration.ofMillis(in.unsigned()));
            case TIME -> new Awaited.Time(Instant.ofEpochMilli(in.signed()));
            case SIGNAL ->
                new Awaited.Signal(
                        in.text(),
                        in.text(),
                        in.atEnd() ? Optional.empty() : Optional.of(Duration.ofMillis(in.unsigned())));
            case RESULT -> new Awaited.Result(new GraphId(in.text()), in.text(), in.text());
            case RUN_TIME -> new Awaited.RunTime();
            case RUNS -> new Awaited.Runs();
            default -> throw new IllegalArgumentException("a task waits for something unknown: " + tag);
        };
    }

    /** What people know such a task by. */
    static String noun(Awaited awaited) {
        if (awaited instanceof Awaited.Signal) {
            return "signal";
        }
        if (awaited instanceof Awaited.Result) {
            return "shared";
        }
        return awaited instanceof Awaited.Runs ? "schedule" : "timer";
    }
}
