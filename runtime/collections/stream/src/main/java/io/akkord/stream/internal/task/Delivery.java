package io.akkord.stream.internal.task;

import io.akkord.api.Operation2;
import io.akkord.stream.internal.AddedValues;
import io.akkord.stream.internal.time.Event;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that a batch gives its sinks in a round without an outbox.
 *
 * @param records holds a list for each sink
 */
public record Delivery(List<List<Object>> records, Dropped dropped) {

    /** What the tasks of one stage send along an edge to a sink. */
    public record Feed(int output, boolean isFromSource, Optional<Boolean> arrivalOrder) {
        public Feed(int output, boolean isFromSource, boolean isInArrivalOrder) {
            this(output, isFromSource, AddedValues.unlessFalse(isInArrivalOrder));
        }
    }

    /** Takes the pieces of each feed in turn, with one piece for each partition. */
    public record Gather(int outputs, List<Feed> feeds)
            implements Operation2<List<List<Object>>, List<Dropped>, Delivery> {
        @Override
        public Delivery apply(List<List<Object>> pieces, List<Dropped> dropped) {
            return new Delivery(
                    collect(pieces).stream().map(OutputRecords::values).toList(), Dropped.sum(dropped));
        }

        /** Returns the records of each output. */
        public List<OutputRecords> collect(List<List<Object>> pieces) {
            List<OutputRecords.Builder> records =
                    Stream.generate(OutputRecords.Builder::new).limit(outputs).toList();
            int width = pieces.size() / feeds.size();
            for (int i = 0; i < feeds.size(); i++) {
                Feed feed = feeds.get(i);
                OutputRecords.Builder output = records.get(feed.output());
                Stream<Object> all =
                        pieces.subList(i * width, (i + 1) * width).stream().flatMap(List::stream);
                if (feed.isFromSource()) {
                    all.forEach(read -> add(read, output));
                } else {
                    Stream<Event> events = all.map(Event.class::cast);
                    (feed.arrivalOrder().isPresent() ? events : events.sorted(Comparator.comparing(Event::position)))
                            .forEach(event -> output.addKeyed(event.value(), event.time(), event.key()));
                }
            }
            return records.stream().map(OutputRecords.Builder::build).toList();
        }

        /** In a round of release 0.3, readers send plain records. */
        private static void add(Object read, OutputRecords.Builder output) {
            if (read instanceof OutputRecords run) {
                output.addAll(run);
            } else {
                output.addKeyed(read, 0, "");
            }
        }
    }
}
