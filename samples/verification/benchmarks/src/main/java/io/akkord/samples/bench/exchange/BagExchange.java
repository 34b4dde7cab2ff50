package io.akkord.samples.bench.exchange;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Repartitions a bag of numbers, which combines nothing. */
public final class BagExchange implements ExchangeCase {
    private final Bags bags;

    BagExchange(Session session) {
        this.bags = Bags.in(session);
    }

    @Override
    public String name() {
        return "bag";
    }

    @Override
    public List<Task<Tally>> exchange(long rows, int width) {
        Bag<Long> values = values(RowRange.scattered(rows, width, 1));
        int writers = values.partitions().size();
        if (writers != width) {
            throw new IllegalStateException("the bag has " + writers + " writers instead of " + width);
        }
        return tallies(values.repartition(width));
    }

    @Override
    public List<Task<Tally>> baseline(long rows, int width) {
        return tallies(values(RowRange.colocated(rows, width, width)));
    }

    @Override
    public long keys(long rows) {
        return 0;
    }

    private Bag<Long> values(List<RowRange> ranges) {
        return bags.of(ranges, ranges.size()).mapPartitions(BagExchange::generate);
    }

    private static List<Task<Tally>> tallies(Bag<Long> values) {
        return values.mapPartitions(BagExchange::tally).partitions().stream()
                .map(partition -> partition.map(BagExchange::only))
                .toList();
    }

    public static Stream<Long> generate(Stream<RowRange> range) {
        return range.findFirst().orElseThrow().values().boxed();
    }

    public static Stream<Tally> tally(Stream<Long> values) {
        LongSummaryStatistics seen = values.mapToLong(Long::longValue).summaryStatistics();
        return Stream.of(new Tally(seen.getCount(), seen.getSum(), 0));
    }

    public static Tally only(List<Tally> tallies) {
        return tallies.getFirst();
    }
}
