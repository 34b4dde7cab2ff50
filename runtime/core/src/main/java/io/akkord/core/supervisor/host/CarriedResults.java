package io.akkord.core.supervisor.host;

import io.akkord.core.await.Given;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Gets the results that a next run needs: it reads the small ones from the journal, and takes a hold on the stored ones. */
final class CarriedResults {

    private final GraphContext graph;
    private final Map<Integer, Given> values = new HashMap<>();
    private int awaited;
    private Optional<String> problem = Optional.empty();

    CarriedResults(GraphContext graph, int[] tasks) {
        this.graph = graph;
        TaskTable table = graph.state().tasks();
        Arrays.stream(tasks)
                .filter(task -> table.place(task) == TaskTable.PLACE_CHECKPOINT)
                .forEach(this::hold);
        awaited++;
        graph.readResults(
                Arrays.stream(tasks)
                        .filter(task -> table.place(task) == TaskTable.PLACE_INLINE)
                        .toArray(),
                answer -> take(answer, read -> read.forEach((task, value) -> values.put(task, Given.of(value)))));
    }

    private void hold(int task) {
        awaited++;
        graph.host()
                .files()
                .hold(
                        graph.scheduler().waits().numberToStore(),
                        graph.id(),
                        new ClientReply.ResultStored(task, graph.state().tasks().digest(task)),
                        graph.onExternalReply(answer ->
                                take(answer, held -> held.ifPresent(value -> values.put(task, value)))));
    }

    private <T> void take(StoreAnswer<T> answer, Consumer<T> taker) {
        if (answer instanceof StoreAnswer.Done<T> done) {
            taker.accept(done.value());
        } else {
            problem = Optional.of(answer.reason());
        }
        if (--awaited == 0) {
            graph.requestDecision();
        }
    }

    boolean isOver() {
        return awaited == 0;
    }

    /** Tells why a result could not be asked for. */
    Optional<String> problem() {
        return problem;
    }

    Map<Integer, Given> values() {
        return values;
    }
}
