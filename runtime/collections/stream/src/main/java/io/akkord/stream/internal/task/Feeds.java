package io.akkord.stream.internal.task;

import io.akkord.stream.internal.time.Event;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The edges that lead to a stream's sinks. */
public record Feeds(int outputs, List<Feed> feeds) {

    /** What the tasks of one stage send along an edge to a sink. */
    public record Feed(int output, boolean isFromSource, boolean isInArrivalOrder) {}

    /**
     * Returns the records of each output.
     *
     * @param pieces those of each feed in turn, with one piece for each partition
     */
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
                all.map(OutputRecords.class::cast).forEach(output::addAll);
            } else {
                Stream<Event> events = all.map(Event.class::cast);
                (feed.isInArrivalOrder() ? events : events.sorted(Comparator.comparing(Event::position)))
                        .forEach(event -> output.addKeyed(event.value(), event.time(), event.key()));
            }
        }
        return records.stream().map(OutputRecords.Builder::build).toList();
    }
}
