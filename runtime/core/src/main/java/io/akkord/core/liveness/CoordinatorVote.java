package io.akkord.core.liveness;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Which coordinators stay when some cannot reach each other: the largest set of them that all reach each other, if it has a
 * quorum; else none. A link counts as broken if either end says so. Of equally large sets the one with the first coordinators
 * stays, so that all who see the same choose the same.
 *
 * <p>A quorum is more than half of the configured coordinators, not of those that are left: whoever was given up before counts
 * on, so that two sides which saw the links break at different times cannot both have one. Half is enough if all are there and
 * the first is among them. Where more are there than were configured, or nobody said how many there are, those that are there
 * count.
 *
 * <p>The search either keeps a coordinator and drops all that it cannot reach, or drops it. That takes polynomial time for a clean
 * partition, and exponential time in the number of unrelated broken links.
 */
public final class CoordinatorVote {

    private CoordinatorVote() {}

    /**
     * Decides.
     *
     * @param voters the coordinators that are members, in an order on which all agree
     * @param misses whether the first says that it cannot reach the second
     * @param configured coordinators that there should be; 0 if nobody said
     * @return those that stay, in the same order; empty if all are to stop
     */
    public static <N> List<N> staying(List<N> voters, BiPredicate<N, N> misses, int configured) {
        if (voters.isEmpty()) {
            return voters;
        }
        List<N> largest = largest(voters, misses);
        return hasQuorum(largest, voters, configured) ? largest : List.of();
    }

    private static <N> boolean hasQuorum(List<N> staying, List<N> voters, int configured) {
        int all = Math.max(configured, voters.size());
        return 2 * staying.size() > all
                || (2 * staying.size() == all && voters.size() == all && staying.contains(voters.get(0)));
    }

    /** Returns the largest group that is fully connected, whether or not it has a quorum. */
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
