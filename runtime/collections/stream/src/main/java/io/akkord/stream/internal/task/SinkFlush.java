package io.akkord.stream.internal.task;

import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.points.ConnectorPoints;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Makes sinks publish the records that they hold back, when their series ends by a rewind or a deletion. */
public record SinkFlush(Receipt receipt) implements Operation1<Job, Boolean> {
    public boolean isNeeded() {
        return receipt.sinks().values().stream()
                .anyMatch(last -> last.state().flushAt().isPresent());
    }

    @Override
    public Boolean apply(Job job) throws Exception {
        for (Job.Output output : job.allOutputs()) {
            Receipt.SinkState last = receipt.sinks().get(output.name());
            if (last != null
                    && output.sink() instanceof StatefulSink<Object> sink
                    && sink.name().equals(last.name())) {
                flush(sink, last, Session.current().now());
            }
        }
        return true;
    }

    /** A folder needs no new batch for this, so its stream could still continue. One that has been emptied holds nothing. */
    static void flush(StatefulSink<Object> sink, Receipt.SinkState last, Instant time) throws Exception {
        String series = last.next().series();
        OptionalLong number = sink instanceof FileSink
                ? ConnectorPoints.lastBatch(sink, series)
                : OptionalLong.of(last.next().number());
        if (number.isPresent()) {
            BatchId batch = new BatchId(series, number.getAsLong());
            ConnectorPoints.write(
                    sink,
                    new StatefulSink.Context(
                            batch, time, Optional.empty(), true, last.state().memo()),
                    List.of());
        }
    }
}
