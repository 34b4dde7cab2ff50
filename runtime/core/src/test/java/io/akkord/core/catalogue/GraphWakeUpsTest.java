package io.akkord.core.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GraphWakeUpsTest {

    private static final Set<String> OPEN = Set.of("a");

    private final GraphWakeUps calls = new GraphWakeUps();

    @Test
    void aPassivatedGraphIsWokenFromItsTimeOnUntilItAnswers() {
        calls.later("a", 1000);

        assertThat(calls.due(OPEN, 999)).isEmpty();
        assertThat(calls.due(OPEN, 1000)).containsExactly("a");
        assertThat(calls.due(OPEN, 2000)).containsExactly("a");
        calls.awake("a");
        assertThat(calls.due(OPEN, 3000)).isEmpty();
    }

    @Test
    void oneThatHasNoTimeIsLookedUpAfterAQuarterOfAnHourAndWokenIfTheIndexLacksIt() {
        calls.later("a", Long.MAX_VALUE);

        assertThat(IntStream.rangeClosed(1, 1000)
                        .filter(second -> !calls.due(OPEN, 0).isEmpty()
                                || !calls.toLookUp(graph -> false).isEmpty())
                        .findFirst())
                .hasValue(900);
        calls.lookedUp(Map.of());
        assertThat(calls.due(OPEN, 0)).containsExactly("a");
    }

    @Test
    void aNewCatalogueWakesOnlyWhatTheIndexDoesNotKnowToBePassivated() {
        Set<String> open = Set.of("waits", "runs");
        calls.begin(open);

        assertThat(calls.toLookUp(graph -> false)).hasSameElementsAs(open);
        assertThat(calls.due(open, 0)).isEmpty();
        calls.lookedUp(Map.of("waits", 5000L));
        assertThat(calls.due(open, 4999)).containsExactly("runs");
        assertThat(calls.due(open, 5000)).hasSameElementsAs(open);
    }

    @Test
    void aGraphThatGoesOnWhileItIsLookedUpIsNotTakenForPassivated() {
        calls.begin(OPEN);
        assertThat(calls.toLookUp(graph -> false)).containsExactly("a");
        calls.asleep("a");
        calls.lookedUp(Map.of("a", Long.MAX_VALUE));

        assertThat(calls.due(OPEN, 0)).containsExactly("a");
    }

    @Test
    void graphsWithoutAnEntryAreWokenOnlyAsFastAsTheyAnswer() {
        GraphWakeUps wakeUps = new GraphWakeUps();
        Set<String> open = IntStream.range(0, 2500).mapToObj(n -> "g" + n).collect(Collectors.toSet());
        wakeUps.begin(open);
        while (!wakeUps.toLookUp(graph -> false).isEmpty()) {
            wakeUps.lookedUp(Map.of());
        }

        List<String> first = wakeUps.due(open, 0);
        assertThat(first).hasSize(1000);
        assertThat(wakeUps.due(open, 0)).containsExactlyInAnyOrderElementsOf(first);
        first.forEach(graph -> wakeUps.later(graph, Long.MAX_VALUE));
        assertThat(wakeUps.due(open, 0)).hasSize(1000).doesNotContainAnyElementsOf(first);
    }
}
