package io.akkord.core.liveness;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Which coordinators stay when some cannot reach each other: the largest set of them that all reach each other.
 * A link counts as broken if either end says so. Of equally large sets the one with the first coordinators
 * stays, so that all who see the same choose the same.
 *
 * <p>The search either keeps a coordinator and drops all that it cannot reach, or drops it. That takes polynomial time for a clean
 * partition, and exponential time in the number of unrelated broken links.
 */
public final class CoordinatorVote {

    private CoordinatorVote() {}

    /**
     * Returns the largest group that is fully connected, in the order of the voters.
     *
     * @param voters the coordinators that are members, in an order on which all agree
     * @param misses whether the first says that it cannot reach the second
     */
    public static <N> List<N> largest(List<N> voters, BiPredicate<N, N> misses) {
        for (N one : voters) {
            List<N> connected = voters.stream()
                    .filter(other -> !misses.test(one, other) && !misses.test(other, one))
                    .toList();
            if (connected.size() < voters.size()) {
                List<N> others =
                        voters.stream().filter(other -> !other.equals(one)).toList();
                return better(voters, largest(connected, misses), largest(others, misses));
            }
        }
        return voters;
    }

    /** The larger one, or else that which has the first coordinator in which they differ. */
    private static <N> List<N> better(List<N> voters, List<N> one, List<N> other) {
        if (one.size() != other.size()) {
            return one.size() > other.size() ? one : other;
        }
        for (N each : voters) {
            if (one.contains(each) != other.contains(each)) {
                return one.contains(each) ? one : other;
            }
        }
        return one;
    }
}
