package io.akkord.legacy.stream;

import io.akkord.api.Operation2;
import io.akkord.stream.internal.task.Dropped;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.OutputRecords;
import java.util.List;
import java.util.stream.IntStream;

/**
 * All that a batch gives its sinks in a round of release 0.3.
 *
 * @param records holds a list for each sink
 */
public record Delivery(List<List<Object>> records, Dropped dropped) {

    /** See {@link Feeds#collect}. */
    public record Gather(int outputs, List<Feeds.Feed> feeds)
            implements Operation2<List<List<Object>>, List<Dropped>, Delivery> {

        public Feeds toFeeds() {
            return new Feeds(outputs, feeds);
        }

        @Override
        public Delivery apply(List<List<Object>> pieces, List<Dropped> dropped) {
            int width = pieces.size() / feeds.size();
            List<List<Object>> runs = IntStream.range(0, pieces.size())
                    .mapToObj(i -> feeds.get(i / width).isFromSource() ? asRuns(pieces.get(i)) : pieces.get(i))
                    .toList();
            return new Delivery(
                    toFeeds().collect(runs).stream().map(OutputRecords::values).toList(), Dropped.sum(dropped));
        }

        /** The readers of release 0.3 sent plain records, and the journal may hold their results. */
        private static List<Object> asRuns(List<Object> piece) {
            return piece.stream().allMatch(OutputRecords.class::isInstance)
                    ? piece
                    : List.of(OutputRecords.of(piece, 0));
        }
    }
}
