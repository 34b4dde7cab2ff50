package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.ToSupervisor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostLambdasTest {

    private static final OperationSpec LAMBDA = new OperationSpec(
            OperationSpec.Kind.CALL,
            "Shop",
            "lambda$0",
            "()J",
            6,
            new byte[0],
            CodeFingerprint.of(1, 0),
            true,
            new int[0]);

    private final SchedulerBench bench = new SchedulerBench();

    private void submit() {
        bench.submit(
                SchedulerBench.segment(0, new int[][] {{}}, new int[] {0}, TaskOptions.DEFAULT)
                        .withOperationTable(List.of(LAMBDA)),
                GraphOptions.DEFAULT,
                false);
    }

    private static LambdaCandidate candidate(int line, int code) {
        return new LambdaCandidate("Shop.java:" + line, CodeFingerprint.portable(code, 0));
    }

    private void joinWithoutLambda(String worker, LambdaCandidate... candidates) {
        bench.join(worker);
        int number = bench.number(worker);
        bench.scheduler.received(
                number, new ToSupervisor.OperationsChanged(0, 1, new int[] {0}, new long[] {CodeFingerprint.of(2, 0)}));
        bench.scheduler.received(number, new ToSupervisor.Refused(new int[] {0}, new int[] {
            bench.view().tasks().attempt(0)
        }));
        bench.scheduler.received(number, new ToSupervisor.Candidates(0, List.of(candidates)));
        bench.decide();
    }

    private String message() {
        return bench.scheduler.status(new GraphId("g")).message().orElseThrow();
    }

    private String advisedId() {
        return message().split("--successor ")[1].split("=")[0];
    }

    private Optional<String> accept(Map<String, String> successors) {
        return bench.scheduler.interventions().acceptChangedCode(successors, "ada", 7);
    }

    @Test
    void theStatusListsTheCandidatesAndTheNamedOneOutlastsACrash() {
        submit();
        joinWithoutLambda("new", candidate(5, 7), candidate(9, 8), candidate(9, 9));
        assertThat(message()).contains("The candidates are Shop.java:5, Shop.java:9/1, Shop.java:9/2.");

        assertThat(accept(Map.of(advisedId(), "Shop.java:9/2"))).isEmpty();
        bench.decide();

        assertThat(bench.dispatched("new")).containsExactly(0);
        bench.crash();
        assertThat(bench.view().graph().operationAt(0).fingerprint())
                .isEqualTo(candidate(9, 9).fingerprint());
    }

    @Test
    void evenTheOnlyCandidateMustBeNamedForTheRightLambda() {
        submit();
        joinWithoutLambda("new", candidate(5, 7));

        assertThat(accept(Map.of())).get().asString().contains("=Shop.java:5");
        assertThat(accept(Map.of("00000000", "Shop.java:5"))).isPresent();
        assertThat(accept(Map.of(advisedId(), "Shop.java:6")))
                .get()
                .asString()
                .contains("Shop.java:6 is not a possible successor");
    }

    @Test
    void workersWithDifferentCandidatesAreRefused() {
        submit();
        joinWithoutLambda("a", candidate(5, 7));
        String id = advisedId();
        joinWithoutLambda("b", candidate(5, 8));

        assertThat(accept(Map.of(id, "Shop.java:5"))).get().asString().contains("do not agree");
    }

    @Test
    void withoutCandidatesTheStatusNamesTheSignatureThatASuccessorNeeds() {
        submit();
        joinWithoutLambda("new");

        assertThat(message()).contains("signature ()J").doesNotContain("--successor");
    }
}
