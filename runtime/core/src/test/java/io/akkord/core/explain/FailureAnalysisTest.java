package io.akkord.core.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.SchedulerBench;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailureAnalysisTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    private static Failure thrown(String message, int line) {
        List<String> stack = List.of("java.lang.Integer|parseInt|Integer.java|668", "my.Rows|parse|Rows.java|" + line);
        return new Failure("java.lang.NumberFormatException", message, stack, List.of());
    }

    private void fail(int task, Failure failure) {
        bench.scheduler.received(
                bench.number("a"),
                new ToSupervisor.Failed(task, bench.view().tasks().attempt(task), 1, failure));
        bench.decide();
    }

    private FailureReport report() {
        FailureAnalysis analysis = new FailureAnalysis();
        for (int i = 0; i < bench.journal.size(); i++) {
            analysis.accept(i + 1, 0, bench.journal.get(i));
        }
        return analysis.report(new GraphId("g"));
    }

    @Test
    void failuresAreOneCauseIfTheirInnermostExceptionsWereThrownAtOnePlace() {
        bench.submit(NONE, NONE, NONE, new int[] {0}).join("a");
        fail(0, thrown("x", 9));
        fail(1, thrown("y", 7));
        fail(2, new Failure("java.lang.IllegalStateException", "row 3", List.of(), List.of(thrown("z", 7))));

        FailureReport report = report();

        assertThat(report.causes())
                .extracting(FailureReport.Cause::tasks, FailureReport.Cause::place, FailureReport.Cause::message)
                .containsExactly(
                        tuple(2, "my.Rows.parse(Rows.java:7)", "y"), tuple(1, "my.Rows.parse(Rows.java:9)", "x"));
        assertThat(report.causes().get(0).nodes()).isEqualTo(Map.of("node-a", 2));
        assertThat(report.skipped()).isEqualTo(1);
    }

    @Test
    void withoutAPlaceMessagesTellCausesApartButNotTheirNumbers() {
        bench.submit(NONE, NONE, NONE).join("a");
        fail(0, Failure.of("X", "no room"));
        fail(1, Failure.of("X", "late by 10 ms"));
        fail(2, Failure.of("X", "late by 7 ms"));

        assertThat(report().causes())
                .extracting(FailureReport.Cause::tasks, FailureReport.Cause::message)
                .containsExactly(tuple(2, "late by 10 ms"), tuple(1, "no room"));
    }

    @Test
    void aTaskThatIsRetriedIsNoFailureAnyMoreAndACancelledOneNever() {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, new int[] {0, 1}, NONE, NONE)
                .join("a");
        fail(0, thrown("x", 9));
        bench.scheduler.futures().cancel("0-1");
        assertThat(bench.scheduler.futures().retry("0-0")).isEmpty();
        bench.decide();

        assertThat(report().causes()).isEmpty();
        assertThat(report().cancelled()).isEqualTo(1);
    }
}
