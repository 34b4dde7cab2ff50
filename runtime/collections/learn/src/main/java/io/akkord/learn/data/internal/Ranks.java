package io.akkord.learn.data.internal;

import io.akkord.api.StableHash;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where the rows of one partition stand among all, class by class. What is drawn by it does not depend on how rows are cut into
 * partitions.
 *
 * @param before rows of each class in earlier partitions
 * @param total rows of each class in all
 */
public record Ranks(List<Long> before, List<Long> total) {

    public Ranks {
        before = List.copyOf(before);
        total = List.copyOf(total);
    }

    /** Gives the rows of the partition, one after the other, their places in a random order of their class. */
    final class Draw {

        private final long[] next = before.stream().mapToLong(rank -> rank).toArray();
        private final List<Shuffle> orders;

        Draw(long seed) {
            orders = IntStream.range(0, total.size())
                    .mapToObj(stratum -> new Shuffle(total.get(stratum), StableHash.draw(seed, stratum)))
                    .toList();
        }

        long next(int stratum) {
            return orders.get(stratum).place(next[stratum]++);
        }
    }
}
