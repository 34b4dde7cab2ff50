package io.akkord.samples.bench.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StepsTest {

    @TempDir
    Path folder;

    private StepsProcess system(String name, String script) throws IOException {
        return new StepsProcess(name, new ProcessBuilder("sh", "-c", script), folder);
    }

    @Test
    void everyWorkloadPassesItsOwnCheckOfResultAndEffects() {
        try (Session akkord = Akkord.inline()) {
            Callers program = new Callers(new AkkordSteps(akkord));
            for (Workload workload : Workload.values()) {
                assertThat(program.answer(workload + " " + workload.steps(5) + " 0 1 0"))
                        .matches("nanos \\d+");
            }
        }
    }

    @Test
    void aPacedCallerRunsOneWorkflowInEachPeriod() {
        Callers callers = new Callers((workload, name, steps) -> Callers.countDown(steps));

        assertThat(callers.answer("TUTORIAL 1 20 1 5").split(" ")).hasSize(1 + 4);
    }

    @Test
    void aStepThatRunsTwiceForOneOfManyCallersEndsTheBenchmark() {
        Callers callers = new Callers((workload, name, steps) ->
                name.equals("steps-3") ? Callers.countDown(1 + Callers.countDown(steps)) : Callers.countDown(steps));

        assertThatThrownBy(() -> callers.answer("TUTORIAL 1 0 8 0")).hasMessage("8 workflows of 1 steps had 9 effects");
    }

    @Test
    void eachSystemGetsTheTimesOfAllItsOwnTurns() throws IOException {
        try (StepsProcess quick = system("quick", "while read -r _; do echo a notice; echo nanos 1000000; done");
                StepsProcess slow = system("slow", "while read -r _; do echo nanos 2000000 9000000 3000000; done")) {
            Map<String, StepRounds.Sample> samples =
                    new StepRounds(List.of(quick, slow), 10, age -> {}).measure(Workload.FLAT_MAP, 2);

            assertThat(samples.get("quick").median()).isEqualTo(1);
            assertThat(samples.get("slow").runs()).isEqualTo(6);
            assertThat(samples.get("slow").median()).isEqualTo(3);
            assertThat(samples.get("slow").p99()).isEqualTo(9);
        }
    }

    @Test
    void aSystemThatEndsIsNamedWithItsLog() throws IOException {
        try (StepsProcess broken = system("broken", "read -r _")) {
            assertThatThrownBy(() -> broken.turn(Workload.ONE_EFFECT, 1, Duration.ZERO))
                    .hasMessageContainingAll(
                            "broken has ended", folder.resolve("broken/log").toString());
        }
    }

    @Test
    void aMissingPeerIsNamedBeforeAnythingStarts() {
        assertThatThrownBy(() -> new TestTerminal().run(StepsCommand::new, "--peers=" + folder))
                .hasMessageContainingAll("DbosSteps.java", "--peers");
    }
}
