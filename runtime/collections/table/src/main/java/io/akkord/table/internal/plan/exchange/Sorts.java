package io.akkord.table.internal.plan.exchange;

import java.util.List;

/** Orders and limits. The order of a table is that of its partitions, and within each that of its rows. */
public final class Sorts {
    /** The former partitions can serve as ranges until they have grown so many times. */
    private static final int MAX_GROWTH = 4;

    private final Stages stages;
    private final boolean isStable;

    /** @param isStable whether rows with equal keys keep their order, as they do in an exchange */
    public Sorts(Stages stages, boolean isStable) {
        this.stages = stages;
        this.isStable = isStable;
    }

    /** Each task sorts one range of the keys. */
    public Fragment sort(Fragment input, List<SortKey> order) {
        Fragment rows = Ranges.measuredIfStored(stages, input);
        return sortEach(Ranges.exchange(stages, rows, order, Ranges.count(stages, rows)), order);
    }

    /**
     * Sorts by a position that tells from which partition each row has come. That gives ranges without a sample, so the rows
     * need not be stored to be read twice. Rows without a position come last.
     */
    Fragment sortBack(Fragment input, List<SortKey> order, int origins) {
        Fragment rows = stages.fitsOneTask(input.mostBytes() / origins / MAX_GROWTH)
                ? Ranges.measuredIfFew(stages, input)
                : stages.measured(input);
        int readers = Math.min(origins, Ranges.count(stages, rows));
        if (readers == 1 || !stages.fitsOneTask(rows.bytes() / readers / MAX_GROWTH)) {
            return sort(rows, order);
        }
        String reader = "least((%s >> %s) * %s // %s, %s)"
                .formatted(order.getFirst().value().sql(), Ordered.ROW_BITS, readers, origins, readers - 1);
        return sortEach(stages.exchange(rows, reader, readers), order);
    }

    Fragment sortEach(Fragment input, List<SortKey> order) {
        return order.isEmpty()
                ? input
                : input.followedBy(SortKey.clause(order) + (isStable ? ", row_number() OVER ()" : ""))
                        .byPartition(isStable ? Determinism.SAME_ORDER : Determinism.SAME_ROWS);
    }

    /** So many rows behind an offset, by an order if there is one: no partition sends more than could be among them. */
    public Fragment top(Fragment input, List<SortKey> order, long count, long offset) {
        Fragment candidates =
                input.partitions() == 1 ? input : stages.gather(topOfEach(input, order, count + offset, 0));
        return topOfEach(candidates, order, count, offset);
    }

    private Fragment topOfEach(Fragment input, List<SortKey> order, long count, long offset) {
        return sortEach(input, order)
                .followedBy("LIMIT " + count + (offset == 0 ? "" : " OFFSET " + offset))
                .expecting(Math.min(input.rows(), (double) count * input.partitions()))
                .limitedTo((double) count)
                .byOrder();
    }

    /** A clause that chooses among all rows, such as a limit in percent. */
    public Fragment choose(Fragment input, List<SortKey> order, String clause) {
        return sortEach(stages.gather(input), order).followedBy(clause).byPartition(Determinism.NONE);
    }
}
