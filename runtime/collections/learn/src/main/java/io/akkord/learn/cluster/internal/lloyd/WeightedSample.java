package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.api.StableHash;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A weighted random sample of rows without replacement (Efraimidis and Spirakis, 2006). Each row gets a ticket from its
 * number among all rows, and the smallest tickets win. So partitions draw each by itself, and how rows are cut does not
 * matter.
 */
public record WeightedSample(int winners, Rows rows, double[] tickets) {
    /** @param first the number of the partition's first row */
    public record Rules(int winners, long seed, long first) {}

    /** @param drawn rows near these have a smaller chance */
    public static WeightedSample of(Rules rules, Rows drawn, Examples examples) {
        double[] tickets = new double[examples.count()];
        IntFunction<Nearest> finder = Nearest.finder(examples.rows(), drawn);
        for (int row = 0; row < tickets.length; row++) {
            double square = drawn.count() == 0 ? 1 : finder.apply(row).square();
            tickets[row] = ticket(rules.seed, rules.first + row, examples.weight(row) * square);
        }
        return best(rules.winners, examples.rows(), tickets);
    }

    /** Exponentially distributed; infinite without a chance. */
    static double ticket(long seed, long number, double chance) {
        double uniform = ((StableHash.draw(seed, number) >>> 12) + 0.5) * 0x1p-52;
        return -StrictMath.log(uniform) / chance;
    }

    public WeightedSample plus(WeightedSample other) {
        return best(
                winners,
                Rows.joined(List.of(rows, other.rows)),
                DoubleStream.concat(DoubleStream.of(tickets), DoubleStream.of(other.tickets))
                        .toArray());
    }

    private static WeightedSample best(int winners, Rows rows, double[] tickets) {
        double[] sorted = DoubleStream.of(tickets)
                .filter(Double::isFinite)
                .sorted()
                .limit(winners)
                .toArray();
        int[] best = IntStream.range(0, tickets.length)
                .filter(row -> sorted.length > 0 && tickets[row] <= sorted[sorted.length - 1])
                .limit(winners)
                .toArray();
        return new WeightedSample(
                winners,
                rows.pick(best),
                IntStream.of(best).mapToDouble(row -> tickets[row]).toArray());
    }

    /** Its winners after those of earlier ones. */
    public Rows after(Rows earlier) {
        return Rows.joined(List.of(earlier, rows));
    }
}
