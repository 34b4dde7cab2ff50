package io.akkord.legacy.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.TableCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.supervisor.state.SubmissionHash;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.legacy.Release;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EarlierGraphsTest {

    private static GraphSegment segment(OperationSpec operation) {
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

    private static OperationSpec lambda() {
        return new OperationSpec(
                OperationSpec.Kind.CALL,
                "com.example.Orders",
                "lambda$pay$1",
                "()V",
                6,
                new byte[] {7},
                CodeFingerprint.of(1, 2),
                true,
                new int[0]);
    }

    @Test
    void aPrunedNameKnowsItsSubmissionByEitherHashOfAnEarlierRelease() {
        assertThat(new SubmissionHash(6274022864317319181L, 0).matches(segment(lambda())))
                .isTrue();
        assertThat(new SubmissionHash(0, -8868086683820346647L).matches(segment(lambda())))
                .isTrue();
        assertThat(new SubmissionHash(0, 0).matches(segment(lambda()))).isFalse();
    }

    @Test
    void aGraphThatNamesNoProgramIsOfRelease02AndKeepsThatWhenItIsStoredAgain() {
        GraphSegment read = SegmentCodec.decode(HashedSegments.encode(segment(lambda())));

        assertThat(SegmentCodec.decode(SegmentCodec.encode(read)).program().conventions())
                .isEqualTo(new Conventions(Optional.of("0.2"), true, false, false, true, true));
    }

    @Test
    void theAttributesOfAProgramAreRecoveredFromTheTextOfRelease03() {
        PackedWriter out = new PackedWriter()
                .oneByte(5)
                .unsigned(0)
                .ints(new int[] {0, 0})
                .ints(new int[0])
                .ints(new int[] {0})
                .unsigned(0);
        out.unsigned(1)
                .unsigned(64 + OperationSpec.Kind.CALL.ordinal())
                .text("a.B")
                .text("c")
                .text("()V")
                .unsigned(6)
                .bytes(new byte[0])
                .fixedLong(1)
                .unsigned(0)
                .ints(new int[0]);
        out.text("")
                .text("Query q1 plan c2VsZWN0IDE=\ntoo large\nTrace context: 00-ab\nSubmitted by ada with my.Main")
                .unsigned(1)
                .text("")
                .fixedLong(3);
        TableCodec.write(out.ints(new int[] {0}).unsigned(0).unsigned(1), TaskOptions.DEFAULT);
        out.ints(new int[] {0, 0})
                .bytes(new byte[0])
                .ints(new int[0])
                .unsigned(0)
                .ints(new int[] {0})
                .unsigned(1)
                .text("result");

        assertThat(SegmentCodec.decode(out.toBytes()).program())
                .isEqualTo(new ProgramCode("", "too large", List.of())
                        .from(new Provenance("ada", "my.Main"))
                        .forQuery(new QueryLabel("q1", "plan", "select 1"))
                        .inTrace("00-ab")
                        .following(new Conventions(Optional.of("0.3"), true, false, true, true, true)));
    }

    @Test
    void aSegmentOfFormat1IsReadWithoutExpectations() {
        byte[] encoded = HexFormat.of()
                .parseHex("0100030000020100020000000100014101660328294a06000000000000000001000002000200020100003ff000"
                        + "00000000000000000000000000000100003ff000000000000000000104000d0103677075020000010172010300"
                        + "0000000000010201046c617374");
        assertThat(SegmentCodec.decode(encoded).optionsTable())
                .containsExactly(
                        TaskOptions.DEFAULT,
                        TaskOptions.DEFAULT
                                .withDeadline(Duration.ofSeconds(2))
                                .withPriority(-7)
                                .withResource("gpu", 2)
                                .withRole("r")
                                .asImpure());
    }

    @Test
    void aFailureInAGraphOfRelease02CallsAChainFused() {
        ValueCodec codec = new ValueCodec(AllowList.everything(), getClass().getClassLoader());
        Task<Integer> chain = Task.call(Integer::signum, 7).map(Integer::reverse);
        CompiledGraph graph = new CompiledGraph();
        graph.append(GraphCompiler.compile(
                        Graph.of(chain),
                        GraphOptions.DEFAULT,
                        new OperationEncoder(codec, ProgramCode.NONE.following(Release.V0_2.conventions())))
                .segment());

        assertThat(graph.keyInFailure(0)).isEqualTo("fused#0");
        assertThat(graph.find("fused#0")).isZero();
    }
}
