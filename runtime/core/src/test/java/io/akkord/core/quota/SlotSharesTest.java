package io.akkord.core.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotSharesTest {

    private static final int QUOTA = 6;

    /** A supervisor, with the messages that are on their way from and to it. */
    private static final class Graph {
        final Deque<Usage.Slots> reports = new ArrayDeque<>();
        final Deque<Share> shares = new ArrayDeque<>();
        int ready;
        Share share = Share.NONE;
        int taken;

        void dispatch() {
            int more = Math.max(0, Math.min(ready, share.slots() - taken));
            ready -= more;
            taken += more;
        }

        void report() {
            reports.add(new Usage.Slots(QUOTA, share, taken, ready > 0));
        }
    }

    private final SlotShares shares = new SlotShares();

    private void hear(List<Graph> graphs, int number) {
        shares.report("" + number, graphs.get(number).reports.remove())
                .forEach((graph, slots) ->
                        graphs.get(Integer.parseInt(graph)).shares.add(slots));
    }

    @ParameterizedTest(name = "{0} graphs")
    @ValueSource(ints = {1, 2, 3, 5, 9})
    void howeverLateOrLostTheMessagesTheQuotaIsKeptAndAllWorkGetsDone(int count) {
        SplittableRandom random = new SplittableRandom(count);
        List<Graph> graphs =
                IntStream.range(0, count).mapToObj(i -> new Graph()).toList();
        int most = 0;
        for (int step = 0; step < 200_000; step++) {
            int number = random.nextInt(count);
            Graph graph = graphs.get(number);
            int what = random.nextInt(100);
            if (what == 0 && step < 20_000) {
                graph.ready += random.nextInt(30);
            } else if (what == 1) {
                (random.nextBoolean() ? graph.reports : graph.shares).poll();
            } else if (what < 15) {
                graph.report();
            } else if (what < 30) {
                graph.taken -= Math.min(1, graph.taken);
            } else if (what < 55 && !graph.reports.isEmpty()) {
                hear(graphs, number);
            } else if (what >= 75 && !graph.shares.isEmpty()) {
                graph.share = graph.shares.remove();
            }
            graph.dispatch();
            most = Math.max(most, graphs.stream().mapToInt(each -> each.taken).sum());
        }

        assertThat(most).isEqualTo(QUOTA);
        assertThat(graphs).allMatch(graph -> graph.ready == 0 && graph.taken == 0);
    }

    @Test
    void aSecondGraphGetsHalfOfTheSlotsOnceTheFirstHasLetThemGo() {
        assertThat(shares.report("a", new Usage.Slots(QUOTA, Share.NONE, 0, true)))
                .isEqualTo(Map.of("a", new Share(1, 6)));
        assertThat(shares.report("b", new Usage.Slots(QUOTA, Share.NONE, 0, true)))
                .isEqualTo(Map.of("a", new Share(2, 3)));
        assertThat(shares.report("a", new Usage.Slots(QUOTA, new Share(2, 3), 5, true)))
                .isEqualTo(Map.of("b", new Share(1, 1)));
        assertThat(shares.report("a", new Usage.Slots(QUOTA, new Share(2, 3), 3, true)))
                .isEqualTo(Map.of("b", new Share(2, 3)));
    }
}
