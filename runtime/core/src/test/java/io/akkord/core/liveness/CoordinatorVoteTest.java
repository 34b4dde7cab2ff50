package io.akkord.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorVoteTest {

    /** Links between some nodes: each set is one possible state of the network. */
    private static void forAllNetworks(int nodes, IntConsumer check) {
        IntStream.range(0, 1 << (nodes * (nodes - 1) / 2)).forEach(check);
    }

    private static int link(int one, int other) {
        int high = Math.max(one, other);
        return 1 << (high * (high - 1) / 2 + Math.min(one, other));
    }

    private static boolean isBroken(int network, int one, int other) {
        return one != other && (network & link(one, other)) != 0;
    }

    private static List<Integer> all(int nodes) {
        return IntStream.range(0, nodes).boxed().toList();
    }

    private static List<Integer> members(int bits, int nodes) {
        return all(nodes).stream().filter(node -> (bits >> node & 1) != 0).toList();
    }

    /** By trying every set of nodes, largest first, and of the same size that with the first nodes. */
    private static List<Integer> largestConnected(int network, int nodes) {
        List<Integer> best = List.of();
        for (int bits = 0; bits < 1 << nodes; bits++) {
            List<Integer> some = members(Integer.reverse(bits) >>> (32 - nodes), nodes);
            boolean connected =
                    some.stream().allMatch(one -> some.stream().noneMatch(other -> isBroken(network, one, other)));
            if (connected && some.size() >= best.size()) {
                best = some;
            }
        }
        return best;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void theLargestSetStays(int nodes) {
        forAllNetworks(nodes, network -> {
            List<Integer> largest = largestConnected(network, nodes);

            assertThat(CoordinatorVote.largest(all(nodes), (a, b) -> isBroken(network, a, b)))
                    .as("network %s", Integer.toBinaryString(network))
                    .isEqualTo(largest);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLinkThatIsBrokenOneWayIsBroken(int nodes) {
        forAllNetworks(nodes, network -> {
            List<List<Integer>> results = new ArrayList<>();
            List<BiPredicate<Integer, Integer>> reporters = List.of(
                    (a, b) -> true, (a, b) -> a < b, (a, b) -> a > b, (a, b) -> (a + b + network) % 2 == 0 == a < b);
            reporters.forEach(tells -> results.add(
                    CoordinatorVote.largest(all(nodes), (a, b) -> isBroken(network, a, b) && tells.test(a, b))));
            assertThat(new HashSet<>(results)).hasSize(1);
        });
    }
}
