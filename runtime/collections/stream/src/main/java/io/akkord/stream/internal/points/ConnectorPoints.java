package io.akkord.stream.internal.points;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.client.Clients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports the calls of sources and sinks to the {@link Surroundings}, so that a test can disturb each of them. */
public final class ConnectorPoints {
    private static final Pattern SERIES = Pattern.compile("(.*)-" + AccessPoints.STREAM_ID + "_?(.*)");

    private ConnectorPoints() {}

    public static List<Range> survey(Source source, Surroundings.Access<List<Range>, IOException> survey)
            throws IOException {
        return Surroundings.read(nameOf(source), () -> "looking for new records", survey);
    }

    public static void read(Source source, Range range, Source.Receiver receiver) throws Exception {
        Surroundings.read(nameOf(source), () -> "reading from offset " + range.from(), () -> {
            source.read(range, receiver);
            return true;
        });
    }

    public static void requireKept(Source source, Range range, long records) throws Exception {
        Surroundings.read(nameOf(source), () -> "looking for offset " + range.from(), () -> {
            source.requireKept(range, records);
            return true;
        });
    }

    public static <T> void write(Sink<T> sink, BatchId batch, List<? extends T> records) throws Exception {
        write(batch, () -> {
            sink.write(batch, records);
            return true;
        });
    }

    public static <T> StatefulSink.State write(
            StatefulSink<T> sink, StatefulSink.Context context, List<? extends T> records) throws Exception {
        return write(context.batch(), () -> sink.write(context, records));
    }

    private static <T> T write(BatchId batch, Surroundings.Access<T, Exception> write) throws Exception {
        return Clients.serving(
                streamOf(batch.series()),
                Duration.ZERO,
                () -> Surroundings.write(sinkOf(batch.series()), () -> "writing batch " + batch.number(), write));
    }

    public static OptionalLong lastBatch(Sink<?> sink, String series) throws Exception {
        return Clients.serving(
                streamOf(series),
                Duration.ZERO,
                () -> Surroundings.read(
                        sinkOf(series), () -> "asking for the last batch", () -> sink.lastBatch(series)));
    }

    /** The name of the stream that a series belongs to. */
    public static String streamOf(String series) {
        Matcher parts = SERIES.matcher(series);
        return parts.matches() ? parts.group(1) : series;
    }

    private static String nameOf(Source source) {
        return Surroundings.ofThisThread() == null ? "" : "the source " + AccessPoints.repeatable(source.name());
    }

    private static String sinkOf(String series) {
        Matcher parts = SERIES.matcher(series);
        if (!parts.matches()) {
            return "the sink of " + series;
        }
        return switch (parts.group(2)) {
            case "" -> "the sink of " + parts.group(1);
            case "-aside" -> "the sink for the dead letters of " + parts.group(1);
            default -> "the sink " + parts.group(2) + " of " + parts.group(1);
        };
    }
}
