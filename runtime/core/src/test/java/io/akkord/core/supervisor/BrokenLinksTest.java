package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToSupervisor.InputsUnavailable;
import io.akkord.core.message.ToSupervisor.Unreachable;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Worker a holds the result of task 0, worker b has task 1, which reads it. */
class BrokenLinksTest {

    private final SchedulerBench bench = new SchedulerBench();

    private Optional<String> message() {
        return bench.scheduler.status(new GraphId("g")).message();
    }

    private void begin(TaskOptions first) {
        TaskOptions atB = TaskOptions.DEFAULT.withNode("node-b");
        bench.submitRows(List.of(first, atB), new int[] {0, 1}, new int[0], new int[] {0});
        bench.join("a");
        bench.complete("a", HELD, 0);
        bench.join("b");
        assertThat(bench.dispatched("b")).containsExactly(1);
    }

    private void say(String worker, String... unreachable) {
        bench.scheduler.received(bench.number(worker), new Unreachable(List.of(unreachable)));
        bench.decide();
    }

    private void bMissesTheResult() {
        bench.scheduler.received(
                bench.number("b"), new InputsUnavailable(new int[] {0}, new int[] {bench.number("a")}));
        bench.decide();
    }

    @Test
    void whatAReaderCannotHaveIsMadeAgainWhereItCan() {
        begin(TaskOptions.DEFAULT);
        say("b", "a");
        bMissesTheResult();
        assertThat(bench.dispatched("b")).containsExactly(0);
    }

    @Test
    void whatOnlyTheHolderMayMakeWaitsForTheLink() {
        begin(TaskOptions.DEFAULT.withNode("node-a"));
        say("b", "a");
        bMissesTheResult();
        assertThat(bench.events(GraphEvent.ResultsMissing.class)).isEmpty();
    }

    @Test
    void peopleAreToldWhoDoesNotReachWhomUntilTheyDo() {
        begin(TaskOptions.DEFAULT);
        assertThat(message()).isEmpty();
        say("b", "a", "a-worker-of-another-graph");
        assertThat(message().orElseThrow()).contains("workers node-b and node-a cannot reach each other:");
        say("b");
        assertThat(message()).isEmpty();
    }

    @Test
    void aReaderThatMissesNothingYetIsToldAgainWhereToAsk() {
        begin(TaskOptions.DEFAULT);
        int before = bench.moved("b").size();
        say("a", "b");
        assertThat(bench.moved("b")).hasSize(before + 1);
    }

    @Test
    void aResultThatIsMadeAgainForASecondWorkerIsStored() {
        List<TaskOptions> table = List.of(
                TaskOptions.DEFAULT, TaskOptions.DEFAULT.withNode("node-a"), TaskOptions.DEFAULT.withNode("node-b"));
        bench.submitRows(table, new int[] {0, 1, 2}, new int[0], new int[] {0}, new int[] {0});
        bench.join("a");
        bench.complete("a", HELD, 0);
        bench.join("b");
        say("b", "a");
        bMissesTheResult();
        int compared = ToWorker.FLAG_COMPARED | ToWorker.FLAG_AWAITED;
        assertThat(lastDispatch("b").flags()).containsExactly(compared);
        bench.complete("b", HELD, 0);
        bench.scheduler.received(
                bench.number("a"), new InputsUnavailable(new int[] {0}, new int[] {bench.number("b")}));
        bench.decide();
        assertThat(lastDispatch("a").tasks()).containsExactly(0);
        assertThat(lastDispatch("a").flags()).containsExactly(compared | ToWorker.FLAG_DURABLE);
    }

    private ToWorker.Dispatch lastDispatch(String worker) {
        List<ToWorker.Dispatch> all = bench.sent(worker, ToWorker.Dispatch.class);
        return all.get(all.size() - 1);
    }
}
