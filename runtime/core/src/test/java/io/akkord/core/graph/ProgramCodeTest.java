package io.akkord.core.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.packed.PackedWriter;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramCodeTest {

    private static final ProgramCode PROGRAM =
            new ProgramCode("ab", "", List.of(new ProgramCode.ClassVersion("A", -1)));

    private static final GraphSegment PLAIN = new GraphSegment(
            0,
            new int[2],
            new int[0],
            new int[1],
            0,
            List.of(OperationSpec.GATHERING),
            new int[1],
            0,
            List.of(TaskOptions.DEFAULT),
            new int[2],
            new byte[0],
            new int[0],
            List.of(),
            new int[1],
            List.of("all"));

    @Test
    void aRowWithItsProgramHasTheseBytesInAJournal() {
        PackedWriter out = new PackedWriter();
        TableCodec.write(out, OperationSpec.GATHERING.withProgram(PROGRAM));
        assertThat(HexFormat.of().formatHex(out.toBytes()))
                .isEqualTo("42" + "00".repeat(15) + "02616200010141ffffffffffffffff");
    }

    @Test
    void theProgramComesBackFromBytesAndStaysWhenOtherCodeIsAccepted() {
        GraphSegment read = SegmentCodec.decode(SegmentCodec.encode(PLAIN.withProgram(PROGRAM)));
        assertThat(read.operationTable().get(0).withFingerprint(3).program()).isEqualTo(PROGRAM);
    }

    @Test
    void aGraphThatWasStoredWithoutItsProgramIsTheSameWithIt() {
        CompiledGraph graph = new CompiledGraph();
        graph.append(PLAIN);
        assertThat(SegmentComparison.refusal(graph, PLAIN, PLAIN.withProgram(PROGRAM)))
                .isEmpty();
    }
}
