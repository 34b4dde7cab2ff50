package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A graph whose supervisor believes that the worker has nothing of it. */
class NamesakeTest {

    private final OneWorker one = new OneWorker(1);

    private void openAnew() {
        one.received(new ToWorker.OpenGraph(3, Ordering.FIFO, 1, true, 0, 0));
        one.received(new ToWorker.DefineOptions(0, List.of(TaskOptions.DEFAULT)));
    }

    private List<Integer> completed() {
        return one.said(ToSupervisor.Completed.class).stream()
                .flatMap(frame -> Arrays.stream(frame.completions().tasks()).boxed())
                .toList();
    }

    @Test
    void aNewGraphIsNotAnsweredWithAnInventoryAndItsTasksStartAtOnce() {
        openAnew();
        one.dispatch(0);
        assertThat(one.startedTasks()).containsExactly(0);
        one.finish(0);
        assertThat(one.said(ToSupervisor.Inventory.class)).isEmpty();
        assertThat(completed()).containsExactly(0);
    }

    @Test
    void whatIsLeftOfAnotherGraphOfThatNameIsNeitherReportedNorRun() {
        one.open(TaskOptions.DEFAULT);
        one.dispatch(0, 1, 2);
        one.finish(0);
        assertThat(one.startedTasks()).containsExactly(1);
        one.said.clear();
        openAnew();
        one.finish(1);
        assertThat(one.startedTasks()).as("task 2 was of the other graph").isEmpty();
        assertThat(one.core.unrecorded()).isZero();
        one.dispatch(1);
        one.finish(1);
        assertThat(completed()).as("of the new graph").containsExactly(1);
        assertThat(one.said(ToSupervisor.Inventory.class)).isEmpty();
    }

    @Test
    void whatAPeerAskedForBeforeTheGraphWasKnownHereIsGivenToIt() {
        one.core.received("peer", new ToPeer.Subscribe(OneWorker.GRAPH, new int[] {0}));
        openAnew();
        one.dispatch(0);
        one.finish(0);
        assertThat(one.said.stream().filter(ToPeer.class::isInstance)).hasSize(1);
    }

    @Test
    void whatAPeerAskedForJustBeforeTheGraphBeganAnewHereIsGivenToIt() {
        openAnew();
        one.core.received("peer", new ToPeer.Subscribe(OneWorker.GRAPH, new int[] {0}));
        openAnew();
        one.dispatch(0);
        one.finish(0);
        assertThat(one.said).filteredOn(ToPeer.class::isInstance).hasSize(1);
    }

    @Test
    void aLinkThatIsMadeAgainIsAnsweredWithTheInventoryAsEver() {
        openAnew();
        one.dispatch(0);
        one.received(new ToWorker.OpenGraph(3, Ordering.FIFO, 1, false, 0, 0));
        assertThat(one.said(ToSupervisor.Inventory.class))
                .singleElement()
                .satisfies(inventory -> assertThat(inventory.active()).containsExactly(0));
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "0, 9"})
    void aWorkerThatGetsAnotherNumberOrIncarnationReportsNothingThatItDidBefore(int number, long life) {
        one.open(TaskOptions.DEFAULT);
        one.dispatch(0, 1);
        one.finish(0);
        one.said.clear();
        one.received(new ToWorker.OpenGraph(number, Ordering.FIFO, 1, false, life, 0));

        assertThat(completed()).isEmpty();
        assertThat(one.said(ToSupervisor.Inventory.class))
                .singleElement()
                .satisfies(inventory -> assertThat(inventory.active()).isEmpty());
    }
}
