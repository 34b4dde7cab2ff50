package io.akkord.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.random.RandomProgram.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs give in each kind of session, and in each way of submitting them, what the same calls give one after the
 * other. {@code -Drandom.programs=2000 -Drandom.seed=7} runs others, and more.
 */
class RandomProgramsTest {

    private static final int PROGRAMS = Integer.getInteger("random.programs", 50);
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int PROGRAMS_A_SESSION = 50;

    /** The graphs of the last ones are in the journal, which keeps a thousand. */
    private static final int PROGRAMS_KEPT = 200;

    @TempDir
    Path directory;

    @Test
    void inlineTheyGiveWhatTheCallsGive() {
        for (int program = 0; program < PROGRAMS; program++) {
            try (Session session = Akkord.inline()) {
                check(session, "inline-" + program, SEED + program);
            }
        }
    }

    @Test
    void withAJournalTheyGiveWhatTheCallsGiveAlsoToTheNextProgram() {
        for (int program = 0; program < PROGRAMS; program += PROGRAMS_A_SESSION) {
            try (Session session = Akkord.local(directory)) {
                for (int i = program; i < Math.min(PROGRAMS, program + PROGRAMS_A_SESSION); i++) {
                    check(session, "local-" + i, SEED + i);
                }
            }
        }
        try (Session next = Akkord.local(directory)) {
            for (int program = Math.max(0, PROGRAMS - PROGRAMS_KEPT); program < PROGRAMS; program += 10) {
                String name = "local-" + program;
                RandomProgram same = new RandomProgram(name, SEED + program);
                checkGraph(next, name, same);
                checkRuns(name, same);
            }
        }
    }

    /** One program in the four ways, each with operations of its own names, as some may run once only. */
    private static void check(Session session, String name, long seed) {
        RandomProgram named = new RandomProgram(name, seed);
        checkGraph(session, name, named);
        checkGraph(session, name, named);
        checkRuns(name, named);

        RandomProgram called = new RandomProgram(name + "-called", seed);
        Step last = called.steps().get(called.steps().size() - 1);
        assertThat(outcome(() -> session.compute(last.task())))
                .as("%s, computed", name)
                .isEqualTo(last.expected());

        RandomProgram listed = new RandomProgram(name + "-listed", seed);
        List<Step> steps = listed.steps();
        boolean fails = steps.stream().anyMatch(step -> step.expected().equals("fails"));
        List<Task<Object>> tasks = steps.stream().map(Step::task).toList();
        assertThat(outcome(() -> session.compute(tasks)))
                .as("%s, computed as a list", name)
                .isEqualTo(
                        fails
                                ? "fails"
                                : steps.stream().map(Step::expected).toList().toString());

        RandomProgram grown = new RandomProgram(name + "-grown", seed);
        checkOpen(session, name + "-grown", grown);
        checkRuns(name, grown);
    }

    private static void checkGraph(Session session, String name, RandomProgram program) {
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        for (int i = 0; i < program.steps().size(); i++) {
            outputs.put("step " + i, program.steps().get(i).task());
        }
        GraphHandle<?> graph = session.submit(new Graph(outputs), GraphOptions.DEFAULT.withId(name));
        for (int i = 0; i < program.steps().size(); i++) {
            CompletionStage<Object> result = graph.result("step " + i);
            assertThat(outcome(() -> Results.await(result)))
                    .as("%s, step %s", name, i)
                    .isEqualTo(program.steps().get(i).expected());
        }
    }

    /** Opened twice: the second time all is there. */
    private static void checkOpen(Session session, String name, RandomProgram program) {
        for (int time = 0; time < 2; time++) {
            OpenGraph graph = session.open(GraphOptions.DEFAULT.withId(name));
            List<TaskFuture<Object>> futures = new ArrayList<>();
            for (Step step : program.steps()) {
                futures.add(graph.submit(step.task()));
            }
            for (int i = 0; i < futures.size(); i++) {
                TaskFuture<Object> future = futures.get(i);
                assertThat(outcome(() -> Results.await(future.result())))
                        .as("%s, step %s, time %s", name, i, time)
                        .isEqualTo(program.steps().get(i).expected());
            }
            if (time == 1) {
                graph.close();
            }
        }
    }

    private static void checkRuns(String name, RandomProgram program) {
        for (Step step : program.steps()) {
            step.once()
                    .ifPresent(effect -> assertThat(Steps.runs(effect))
                            .as("%s ran %s", name, effect)
                            .isEqualTo(1));
        }
    }

    private static String outcome(Supplier<Object> call) {
        try {
            return Steps.show(call.get());
        } catch (TaskFailedException e) {
            return e.getCause() instanceof IllegalStateException ? "fails" : e.toString();
        }
    }
}
