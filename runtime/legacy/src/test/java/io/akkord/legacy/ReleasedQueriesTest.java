package io.akkord.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.ValueComparison;
import io.akkord.core.supervisor.state.SubmissionHash;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.SubmittedValues;
import io.akkord.execution.value.ValueCodec;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A job of a table, a bag or an array that gets the results of release 0.4 submits the graphs of that release, so it attaches to them. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the hashes include absolute paths")
class ReleasedQueriesTest {

    private static final Path CALLS = Path.of("src/test/resources/calls-0.4.txt");
    private static final ValueCodec CODEC = new ValueCodec(
                    AllowList.everything(), ReleasedQueriesTest.class.getClassLoader())
            .forGraph(Release.V0_4.conventions());

    static Set<String> jobs() {
        return TableJobs.all().keySet();
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void theGraphsOfAJobAreThoseOfTheRelease(String job) throws IOException {
        Iterator<String[]> calls = Files.readAllLines(CALLS).stream()
                .map(line -> line.split(" "))
                .filter(call -> call[0].equals(job))
                .iterator();

        Objects.requireNonNull(TableJobs.all().get(job)).accept(Calls.answeredBy(task -> {
            String[] call = calls.next();
            GraphSegment segment = Calls.compiled(task, CODEC);
            if (call[1].contains(".")) {
                assertThat(segment.operationTable().getLast().displayName()).isEqualTo(call[1]);
            } else {
                long hash = HexFormat.fromHexDigitsToLong(call[1]);
                assertThat(new SubmissionHash(hash, hash).matches(segment))
                        .as(call[1])
                        .isTrue();
            }
            return Objects.requireNonNull(CODEC.decode(Base64.getDecoder().decode(call[2])));
        }));

        assertThat(calls).isExhausted();
    }

    /** A query that is planned again while it runs names its stages by them. */
    @Test
    void aStageHasTheFingerprintThatTheReleaseGaveIt() {
        Stage stage = new Stage(
                "FROM input1",
                List.of(new Column("id", "INTEGER")),
                List.of(new Input(
                                "input1",
                                new Origin(false, 0, 2, List.of(new Column("id", "INTEGER")), 0),
                                List.of(new Input.Pick(0, "id")),
                                List.of(),
                                Input.Share.PARTITION,
                                0,
                                2)
                        .withSelection(Selection.ALL)),
                2,
                4,
                false,
                new Stage.Estimate(10, 40));

        assertThat(stage.fingerprint()).isEqualTo("dc432bbe-e021-3b6d-9eb3-74a9a8723206");
    }

    @Test
    void aQueryOfTheReleaseIsRecognizedAlthoughItsFunctionHasAnotherName() {
        ValueComparison values = new SubmittedValues();
        byte[] stored = CODEC.encode("select java_4db525b188403e4ec042eda3(id) from t");

        assertThat(values.isAsStored(stored, CODEC.encode("select java_17bcde3176d334f11f97e319(id) from t")))
                .isTrue();
        assertThat(values.isAsStored(stored, CODEC.encode("select java_17bcde3176d334f11f97e319(no) from t")))
                .isFalse();
    }
}
