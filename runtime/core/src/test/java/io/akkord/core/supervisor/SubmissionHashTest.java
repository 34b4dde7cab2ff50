package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.state.SubmissionHash;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubmissionHashTest {

    private static SubmissionHash hash(String method, boolean isLambda, long fingerprint, int captured) {
        return SubmissionHash.of(segment(method, isLambda, fingerprint, captured));
    }

    private static GraphSegment segment(String method, boolean isLambda, long fingerprint, int captured) {
        OperationSpec operation = new OperationSpec(
                OperationSpec.Kind.CALL,
                "com.example.Orders",
                method,
                "()V",
                6,
                new byte[] {(byte) captured},
                fingerprint,
                isLambda,
                new int[0]);
        return new GraphSegment(
                0,
                new int[] {0, 0},
                new int[0],
                new int[] {0},
                0,
                List.of(operation),
                new int[] {0},
                0,
                List.of(TaskOptions.DEFAULT),
                new int[] {0, 0},
                new byte[0],
                new int[0],
                List.of(),
                new int[] {0},
                List.of("result"));
    }

    @Test
    void theHashNeverChangesBecauseJournalsHoldIt() {
        assertThat(hash("lambda$pay$1", true, CodeFingerprint.of(1, 2), 7))
                .isEqualTo(new SubmissionHash(4823481625594947756L, 6398318277889837808L));
    }

    @Test
    void anotherVersionOfTheCodeIsTheSameWork() {
        assertThat(hash("pay", false, 1, 7).matches(segment("pay", false, 2, 7)))
                .isTrue();
    }

    @Test
    void aLambdaIsKnownByItsNameOrByItsInstructions() {
        SubmissionHash first = hash("lambda$pay$1", true, CodeFingerprint.of(1, 2), 7);

        assertThat(first.matches(segment("lambda$pay$2", true, CodeFingerprint.of(1, 3), 7)))
                .isTrue();
        assertThat(first.matches(segment("lambda$pay$1", true, CodeFingerprint.of(4, 2), 7)))
                .isTrue();
        assertThat(first.matches(segment("lambda$pay$2", true, CodeFingerprint.of(4, 2), 7)))
                .isFalse();
    }

    @Test
    void anotherMethodOrValueIsOtherWork() {
        assertThat(hash("pay", false, 1, 7).matches(segment("refund", false, 1, 7)))
                .isFalse();
        assertThat(hash("pay", false, 1, 7).matches(segment("pay", false, 1, 8)))
                .isFalse();
    }
}
