package io.akkord.legacy.stream;

import io.akkord.api.Operation2;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.value.SetAside;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Hands a batch to the sinks, behind the one before it.
 *
 * @param firstUnwritten the batches before it are known to be written, by a round that did not end
 */
public record Writing(String series, Sink<Object> sink, Optional<Sink<? super SetAside>> aside, long firstUnwritten)
        implements Operation2<Writing.Delivery, Tally, Tally> {

    /** @param kept none unless there is a sink for them */
    public record Aside(long late, long poison, List<SetAside> kept) {}

    /** All that a batch gives, and so all of it that has to be durable. */
    public record Delivery(long batch, List<Object> records, Aside aside) {}

    public static Delivery gather(Batch batch, List<List<Object>> pieces, List<Aside> asides) {
        return new Delivery(
                batch.number(),
                pieces.stream().flatMap(List::stream).toList(),
                new Aside(
                        asides.stream().mapToLong(Aside::late).sum(),
                        asides.stream().mapToLong(Aside::poison).sum(),
                        asides.stream().flatMap(each -> each.kept().stream()).toList()));
    }

    @Override
    public Tally apply(Delivery delivery, Tally before) throws Exception {
        if (delivery.batch() >= firstUnwritten) {
            write(sink, new BatchId(series, delivery.batch()), delivery.records());
            if (aside.isPresent()) {
                write(
                        aside.get(),
                        new BatchId(series + "-aside", delivery.batch()),
                        delivery.aside().kept());
            }
        }
        return new Tally(
                before.written() + delivery.records().size(),
                before.late() + delivery.aside().late(),
                before.poison() + delivery.aside().poison());
    }

    private static <T> void write(Sink<? super T> sink, BatchId batch, List<T> records) throws Exception {
        try {
            if (!records.isEmpty()) {
                ConnectorPoints.write(sink, batch, records);
            }
        } catch (IOException e) {
            throw StreamLog.outage("its sink, with batch " + batch.token(), e);
        }
    }
}
