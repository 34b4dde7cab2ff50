package io.akkord.stream.internal.outbox;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import java.util.regex.Pattern;

/**
 * Where one sink stands. The number of a piece follows from this and its entry, and both are recorded before the sink is called.
 *
 * @param next no later piece has a lower number. It is the number of the batch unless earlier batches had several pieces
 * @param pieces how many pieces of the first entry the sink has accepted
 * @param previous the number of the last piece with records that the sink has accepted, or -1 if that is not known
 * @param target a hash of the sink that has accepted that piece
 * @param outage why the last call has failed, or the empty string
 * @param failures how many calls have failed in a row since the stream was started
 * @param callMillis how long the last successful delivery of records took
 * @param isSlow whether that was so long that the other sinks should not wait for the next
 * @param millis when the last call ended
 */
public record SinkPosition(
        long next,
        int pieces,
        long previous,
        int target,
        String outage,
        int failures,
        long callMillis,
        boolean isSlow,
        long millis) {
    static final SinkPosition START = new SinkPosition(0, 0, -1, 0, "", 0, 0, false, 0);

    /** The default text of an object or a lambda differs between copies of the same sink. */
    private static final Pattern IDENTITY = Pattern.compile("(\\$\\$Lambda[^@]*)?@\\p{XDigit}{1,8}\\b");

    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /** How long the sink is left alone. It is zero unless a call has failed. */
    public long pauseMillis() {
        return failures == 0 ? 0 : Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(failures, 10));
    }

    SinkPosition failed(String reason, long now) {
        return new SinkPosition(next, pieces, previous, target, reason, failures + 1, callMillis, isSlow, now);
    }

    SinkPosition restarted() {
        return new SinkPosition(next, pieces, previous, target, outage, 0, 0, false, millis);
    }

    /** A deploy may have given the output another sink, which cannot be expected to have the earlier batches. */
    long previousOf(Sink<?> sink) {
        return target == hashOf(sink) ? previous : -1;
    }

    static int hashOf(Sink<?> sink) {
        return sink instanceof StatefulSink<?> stateful
                ? stateful.name().hashCode()
                : IDENTITY.matcher(sink.toString()).replaceAll("").hashCode();
    }
}
