package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Schedule.Overlap;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineCluster;
import java.lang.reflect.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulesTest {
    private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
    private static final Schedule HOURLY = Schedule.every("@hourly");

    static final class Ledger {
        private final List<String> lines = new ArrayList<>();

        Instant note(String what, Instant due) {
            lines.add(what + Duration.between(START, due).toHours());
            return due;
        }
    }

    private final Ledger ledger = new Ledger();
    private final TestSession akkord = TestSession.startAt(START).withInstance("ledger", ledger);

    @AfterEach
    void close() {
        akkord.close();
    }

    /** Each run notes "+" and its hour when it begins, and "-" when it ends. */
    private GraphHandle<Void> schedule(Schedule times, int minutes) {
        return akkord.schedule("job", times, due -> {
            Task<Instant> begun = Task.combine(ledger::note, "+", due).effect();
            return Task.combine(ledger::note, "-", begun.delayedBy(Duration.ofMinutes(minutes)))
                    .effect();
        });
    }

    private String lines() {
        return String.join(" ", ledger.lines);
    }

    private static GraphStatus status(GraphHandle<?> graph) {
        return Results.await(graph.status());
    }

    private static Instant hour(int hour) {
        return START.plus(Duration.ofHours(hour));
    }

    @ParameterizedTest
    @CsvSource({
        "ALLOW, +1 +2 +3 -1 +4 -2 +5 -3 +6 -4, its next run",
        "SKIP, +1 -1 +4 -4, dropped runs: 4 skipped",
        "BUFFER_ONE, +1 -1 +3 -3 +5, dropped runs: 2 skipped",
        "BUFFER_ALL, +1 -1 +2 -2 +3, 3 runs wait",
        "CANCEL_PREVIOUS, +1 +2 +3 +4 +5 +6, its next run"
    })
    void theOverlapPolicyDecidesAboutRunsThatLastLongerThanTwoPeriods(
            Overlap overlap, String expected, String message) {
        GraphHandle<Void> job = schedule(HOURLY.withOverlap(overlap), 130);

        akkord.advance(Duration.ofMinutes(6 * 60 + 30));

        assertThat(lines()).isEqualTo(expected);
        assertThat(status(job).message().orElseThrow()).contains(message);
    }

    @Test
    void theStatusCountsDroppedRunsForPrograms() {
        GraphHandle<Void> job = schedule(HOURLY.withOverlap(Overlap.SKIP), 130);

        akkord.advance(Duration.ofMinutes(190));

        assertThat(status(job).attribute(Schedule.DROPPED_RUNS)).contains(2L);
    }

    /** A test session has no way to set its clock back, so this writes the field. */
    @Test
    void aPassivatedScheduleGoesOnAfterTheClockWasSetBack() throws ReflectiveOperationException {
        schedule(HOURLY, 0);
        akkord.advance(Duration.ofMinutes(30));
        InlineCluster cluster =
                (InlineCluster) field(TestSession.class, "cluster").get(akkord);
        Object clock = field(cluster.loop().getClass(), "clock").get(cluster.loop());

        field(clock.getClass(), "wallMillis").setLong(clock, hour(-1000).toEpochMilli());
        cluster.crashCoordinator();
        cluster.restart();
        akkord.advance(Duration.ofMinutes(61));

        assertThat(lines()).isEqualTo("+-999 --999");
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Test
    void aRunThatHasEndedHoldsNothingUp() {
        schedule(HOURLY.withOverlap(Overlap.SKIP), 59);

        akkord.advance(Duration.ofMinutes(121));

        assertThat(lines()).isEqualTo("+1 -1 +2");
    }

    @Test
    void aScheduleThatWaitsForALongRunIsPassivatedAndSoIsTheRun() {
        GraphHandle<Void> job = schedule(Schedule.every("@daily").withOverlap(Overlap.BUFFER_ONE), 30 * 60);
        akkord.advance(Duration.ofHours(50));
        GraphHandle<?> run = akkord.attach(Schedule.runOf("job", hour(24)));
        long runEpoch = status(run).epoch();
        long epoch = status(job).epoch();

        akkord.advance(Duration.ofHours(1));
        assertThat(status(job).epoch() - epoch).as("wake-ups in an hour").isBetween(10L, 13L);
        assertThat(status(run).epoch()).isEqualTo(runEpoch);

        akkord.advance(Duration.ofMinutes(3 * 60 + 6));
        assertThat(lines()).isEqualTo("+24 -24 +48");
    }

    @Test
    void aDeletedRunHoldsNothingUp() {
        schedule(HOURLY.withOverlap(Overlap.BUFFER_ONE), 600);
        akkord.advance(Duration.ofMinutes(121));

        akkord.delete(Schedule.runOf("job", hour(1)));
        akkord.advance(Duration.ofMinutes(1));

        assertThat(lines()).isEqualTo("+1 +2");
    }

    @Test
    void eachTriggerIsARunOfItsOwnEvenAtAScheduledTime() {
        GraphHandle<Void> job = schedule(HOURLY.withOverlap(Overlap.SKIP), 1);
        akkord.advance(Duration.ofHours(1));

        GraphId first = Results.await(job.trigger("ada"));
        GraphId second = Results.await(job.trigger("ada"));
        akkord.advance(Duration.ofMinutes(5));

        assertThat(lines()).isEqualTo("+1 -1 +1 -1 +1 -1");
        assertThat(first).hasToString("job.20270301T010000Z-001");
        assertThat(akkord.attach(second, Instant.class).await()).isEqualTo(hour(1).plusMillis(2));
    }

    @Test
    void aTriggeredRunThatNothingHoldsUpExistsWhenTheTriggerReturns() {
        GraphHandle<Void> job = akkord.schedule("job", HOURLY.withOverlap(Overlap.SKIP), Task.literal(7));

        for (int i = 0; i < 2; i++) {
            GraphStatus run = Results.await(
                    job.trigger("ada").thenCompose(id -> akkord.attach(id).status()));
            assertThat(akkord.attach(run.id(), Integer.class).await()).isEqualTo(7);
        }
    }

    @Test
    void aBackfillRunsEachMissingTimeOnceAndInOrderAndFailsIfARunHasOtherWork() {
        schedule(HOURLY.withOverlap(Overlap.SKIP), 1);
        akkord.advance(Duration.ofMinutes(70));
        GraphHandle<Void> job = schedule(HOURLY.withOverlap(Overlap.SKIP), 2);

        assertThatThrownBy(() -> Results.await(job.backfill(hour(-1), hour(1), "ada")))
                .hasMessageContainingAll(
                        "1 of the 3 runs",
                        "former tasks or code",
                        Schedule.runOf("job", hour(1)).value());
        akkord.advance(Duration.ofMinutes(10));
        List<GraphId> runs = Results.await(job.backfill(hour(-2), hour(0), "ada"));
        akkord.advance(Duration.ofMinutes(10));

        assertThat(lines()).isEqualTo("+1 -1 +-1 --1 +0 -0 +-2 --2");
        assertThat(runs).hasSize(3).startsWith(Schedule.runOf("job", hour(-2)));
        assertThat(status(job).message().orElseThrow()).doesNotContain("refused", "dropped");
    }

    @Test
    void aRequestThatCannotBeServedIsRefusedAndStartsNothing() {
        GraphHandle<Void> job = schedule(HOURLY, 1);

        assertThatThrownBy(() -> Results.await(job.backfill(hour(-1000), hour(0), "ada")))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("more than 1000 runs");
        assertThatThrownBy(() -> Results.await(job.backfill(hour(0), Instant.MAX, "ada")))
                .hasMessageContaining("not due yet");
        assertThatThrownBy(() -> Results.await(job.backfill(Instant.MIN, hour(0), "ada")))
                .hasMessageContaining("must start after");
        assertThatThrownBy(() -> Results.await(job.backfill(hour(0), hour(-1), "ada")))
                .hasMessageContaining("has no time");
        assertThatThrownBy(() ->
                        Results.await(akkord.submit("other", Task.literal(1)).trigger("ada")))
                .hasMessageContaining("not a schedule");
        assertThatThrownBy(() -> Results.await(akkord.attach("unknown").trigger("ada")))
                .isInstanceOf(GraphNotFoundException.class);
        Results.await(job.cancel("enough"));
        assertThatThrownBy(() -> Results.await(job.trigger("ada"))).hasMessageContaining("was cancelled");
        assertThat(Results.await(akkord.graphs(GraphFilter.ALL.withPrefix("job."))))
                .isEmpty();
    }

    @Test
    void aScheduleIsAValueWithItsPolicies() {
        Schedule strict = HOURLY.withOverlap(Overlap.SKIP).withCatchUp(Duration.ofDays(1));

        assertThat(akkord.compute(Task.literal(List.of(HOURLY, strict)))).containsExactly(HOURLY, strict);
        assertThat(HOURLY.withOverlap(Overlap.ALLOW)).isEqualTo(HOURLY);
        assertThatThrownBy(() -> HOURLY.withCatchUp(Duration.ZERO)).hasMessageContaining("10 seconds");
    }
}
