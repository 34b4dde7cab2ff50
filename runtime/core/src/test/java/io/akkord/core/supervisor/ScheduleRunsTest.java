package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Schedule;
import io.akkord.api.Schedule.Overlap;
import io.akkord.api.Task;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.compiler.FakeEncoder;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleRunsTest {
    private static final long HOUR = 3_600_000;
    private static final Schedule HOURLY = Schedule.every("@hourly");

    private final SchedulerBench bench = new SchedulerBench();
    private final List<Long> started = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private void schedule(Schedule times) {

        if (!bench.view().isSubmitted()) {
            GraphSegment segment = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT)
                    .extend(Graph.of(Task.awaiting("never", String.class)).outputs());
            bench.submit(segment, GraphOptions.DEFAULT, false);
        }
        assertThat(runs().set(times, new byte[] {1}, bench.wallMillis)).isEmpty();
        settle();
    }

    private ScheduleRuns runs() {
        return bench.scheduler.runs();
    }

    private void at(long... hours) {
        for (long hour : hours) {
            bench.wallMillis = hour * HOUR;
            settle();
        }
    }

    /** Accepts all runs that the schedule submits, and checks that a snapshot holds all that its events have recorded. */
    private void settle() {
        for (List<Instruction> next = bench.decide().instructions();
                !next.isEmpty();
                next = bench.decide().instructions()) {
            for (Instruction instruction : next) {
                if (instruction instanceof Instruction.SubmitRun run) {
                    started.add(run.dueMillis() / HOUR);
                    runs().submitted("");
                } else if (instruction instanceof Instruction.Warn warn) {
                    warnings.add(warn.text());
                }
            }
        }
        assertThat(GraphState.fromSnapshot(bench.state.toSnapshot()).view().schedule())
                .usingRecursiveComparison()
                .isEqualTo(bench.view().schedule());
    }

    private String status() {
        return bench.view().schedule().status().orElseThrow();
    }

    @Test
    void byDefaultOnlyTheLatestMissedRunStartsAndTheOthersAreLoggedAndCounted() {
        schedule(HOURLY);

        at(1, 10);

        assertThat(started).containsExactly(1L, 10L);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("8 runs from 1970-01-01T02:00:00Z to 1970-01-01T09:00:00Z");
        assertThat(status()).contains("dropped runs: 8 missed");
    }

    @Test
    void missedRunsWithinTheWindowStartOldestFirst() {
        schedule(HOURLY.withCatchUp(Duration.ofHours(3)));

        at(1, 10);

        assertThat(started).containsExactly(1L, 7L, 8L, 9L, 10L);
        assertThat(status()).contains("5 missed");
    }

    @Test
    void evenTheLatestRunIsDroppedIfItIsOlderThanTheWindow() {
        schedule(HOURLY.withCatchUp(Duration.ofMinutes(1)));

        bench.wallMillis = HOUR + 61_000;
        settle();
        at(2);

        assertThat(started).containsExactly(2L);
        assertThat(status()).contains("1 missed");
    }

    @Test
    void aCatchUpKeepsTheLatestThousandRunsAndAFullScheduleTakesNoMore() {
        schedule(HOURLY.withCatchUp(Duration.ofDays(365)).withOverlap(Overlap.BUFFER_ALL));

        at(1500, 1501, 1502);

        assertThat(started).containsExactly(501L);
        assertThat(status()).contains("1000 runs wait", "501 beyond the limit of 1000");
        assertThatThrownBy(() -> runs().requests().trigger(1, "ada", bench.wallMillis))
                .hasMessageContaining("limit of 1000");
    }

    @Test
    void runsThatWereMissedWhenTheTimesAreReplacedAreCounted() {
        schedule(HOURLY);
        bench.wallMillis = 3 * HOUR;

        schedule(Schedule.every("@daily"));

        assertThat(started).isEmpty();
        assertThat(status()).contains("3 missed");
    }

    @Test
    void nothingStartsOrIsSkippedWithoutAnAnswerAboutThePreviousRun() {
        schedule(HOURLY.withOverlap(Overlap.SKIP));

        at(1, 2, 3);
        bench.crash();
        assertThat(started).containsExactly(1L);
        assertThat(status()).contains("2 runs wait").doesNotContain("dropped");

        runs().previousIsRunning(2 * HOUR);
        runs().previousHasEnded(3 * HOUR);
        settle();

        assertThat(started).containsExactly(1L, 3L);
        assertThat(status()).contains("1 skipped");
    }

    @Test
    void theRunsOfACatchUpAreNeitherSkippedNorCancelled() {
        schedule(HOURLY.withOverlap(Overlap.CANCEL_PREVIOUS).withCatchUp(Duration.ofDays(1)));

        at(3, 4);

        assertThat(runs().previousIsRunning(4 * HOUR)).isFalse();
        assertThat(bench.view().schedule().waiting().size()).isEqualTo(3);
    }

    @Test
    void aRepeatedTriggerGivesTheSameRunAlsoAfterACrash() {
        schedule(HOURLY);
        long[] first = runs().requests().trigger(7, "ada", 5);
        settle();
        bench.crash();

        assertThat(runs().requests().trigger(7, "ada", 99)).isEqualTo(first);
        settle();
        assertThat(started).hasSize(1);
    }

    @Test
    void aRefusedRunIsCounted() {
        schedule(HOURLY);
        bench.wallMillis = HOUR;
        bench.decide();

        runs().submitted("the graph is malformed");

        assertThat(status()).contains("the graph is malformed", "1 refused");
    }

    @Test
    void aClockThatWasAheadNeitherPausesTheScheduleNorRepeatsItsRuns() {
        schedule(HOURLY);

        at(1, 6, 7, 2, 3, 4, 5, 6, 7, 8);

        assertThat(started).containsExactly(1L, 6L, 7L, 3L, 4L, 5L, 8L);
        assertThat(warnings)
                .filteredOn(text -> text.contains("clock was set back"))
                .hasSize(1);
    }

    @Test
    void aScheduleThatWasCreatedWhileTheClockWasAheadFollowsTheCorrectedClock() {
        bench.wallMillis = 1000 * HOUR;
        schedule(HOURLY);

        at(1, 2);

        assertThat(started).containsExactly(2L);
    }

    @Test
    void aScheduleThatAnEarlierReleaseLeftAheadGoesOn() {
        schedule(HOURLY);
        for (GraphEvent stored : List.of(new GraphEvent.RunDue(4 * HOUR), new GraphEvent.RunSubmitted(""))) {
            bench.state.apply(stored);
            bench.journal.add(stored);
        }

        at(1, 2, 3, 4, 5);

        assertThat(started).containsExactly(2L, 3L, 5L);
    }

    @Test
    void runsThatWaitedWhileTheClockWasAheadBecomeDueAgain() {
        schedule(HOURLY.withOverlap(Overlap.BUFFER_ALL));
        at(1, 2, 3, 1);
        assertThat(status()).contains("2 not yet due").doesNotContain("wait until");

        at(2);
        runs().previousHasEnded(2 * HOUR);
        settle();

        assertThat(started).containsExactly(1L, 2L);
    }
}
