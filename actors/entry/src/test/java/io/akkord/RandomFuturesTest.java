package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Gates.Gate;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFuture;
import io.akkord.core.supervisor.StateInspector;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Graphs that grow, whose futures are cancelled and retried at random. The simulator does the same under faults. */
@Timeout(300)
class RandomFuturesTest {
    private static final int GRAPHS = Integer.getInteger("graphs", 6);

    /** A task with its value, and with itself and all that it needs. */
    private record Drawn(Task<Integer> task, int value, Set<Task<?>> needs) {}

    public static Task<Integer> countUp(int n, int times) {
        return times == 0
                ? Task.literal(n)
                : Task.combine(
                        Gates::add,
                        Task.flatMap(RandomFuturesTest::countUp, Task.literal(n), Task.literal(times - 1)),
                        1);
    }

    public static int sum(int a, int b, int c) {
        return a + (b % 2 == 0 ? b + c : Session.current().compute(countUp(b, c)));
    }

    @Test
    void onlyWhatNeedsACancelledFutureLacksItsValueAndTheJournalGivesEveryStateAgain(@TempDir Path directory) {
        long first = new Random().nextInt(1_000_000);
        System.out.println("seeds from " + first);
        try (Session session = Akkord.local(directory)) {
            for (long seed = first; seed < first + GRAPHS; seed++) {
                run(session.open(GraphOptions.DEFAULT.withId("seed-" + seed)), new Random(seed));
            }
        }
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            for (long seed = first; seed < first + GRAPHS; seed++) {
                replay(journal, "graph|seed-" + seed);
            }
        }
    }

    private static void run(OpenGraph graph, Random random) {
        Gate gate = new Gate();
        Task<Integer> root = gate.waiting().withKey("root");
        List<Drawn> drawn = new ArrayList<>(List.of(new Drawn(root, 1, Set.of(root))));
        Map<Drawn, TaskFuture<Integer>> futures = new HashMap<>();
        Set<Task<?>> cancelled = new HashSet<>();
        for (int step = 0, opening = random.nextInt(40); step < 40; step++) {
            if (step == opening) {
                gate.open();
            }
            drawn.add(draw(drawn, random));
            Drawn any = drawn.get(drawn.size() - 1 - random.nextInt(Math.min(8, drawn.size())));
            TaskFuture<Integer> future = futures.computeIfAbsent(any, each -> graph.submit(each.task()));
            int change = random.nextInt(4);
            if (change == 0) {
                future.retry();
                cancelled.removeAll(any.needs());
            } else if (change > 1 && future.cancel()) {
                cancelled.add(any.task());
            }
        }
        Results.await(graph.seal());
        futures.forEach((each, future) -> {
            if (each.needs().stream().anyMatch(cancelled::contains)) {
                assertThatThrownBy(future::await, graph.id().value()).isInstanceOf(TaskCancelledException.class);
            } else {
                assertThat(future.await()).as(graph.id().value()).isEqualTo(each.value());
            }
        });
    }

    /** With a key, so that it is neither fused nor equal to another. */
    private static Drawn draw(List<Drawn> drawn, Random random) {
        Drawn a = drawn.get(random.nextInt(drawn.size()));
        boolean grows = random.nextInt(3) == 0;
        Drawn b = grows ? a : drawn.get(random.nextInt(drawn.size()));
        Task<Integer> task = (grows
                        ? Task.flatMap(RandomFuturesTest::countUp, a.task(), Task.literal(3))
                        : Task.combine(RandomFuturesTest::sum, a.task(), b.task(), 3))
                .withKey("t" + drawn.size());
        Set<Task<?>> needs = new HashSet<>(a.needs());
        needs.addAll(b.needs());
        needs.add(task);
        return new Drawn(task, a.value() + (grows ? 0 : b.value()) + 3, needs);
    }

    private static void replay(GraphJournal journal, String graph) {
        List<StoredEvent<GraphEvent>> events = new ArrayList<>();
        assertThat(journal.forEach(graph, GraphEventSchema.INSTANCE, events::add))
                .isEmpty();
        GraphState state = new GraphState();
        GraphState restored = new GraphState();
        for (StoredEvent<GraphEvent> stored : events) {
            state.apply(stored.event());
            restored.apply(stored.event());
            assertThat(new StateInspector(state).errors()).as(graph).isEmpty();
            assertThat(restored.toSnapshot()).as(graph).isEqualTo(state.toSnapshot());
            restored = GraphState.fromSnapshot(state.toSnapshot());
        }
    }
}
