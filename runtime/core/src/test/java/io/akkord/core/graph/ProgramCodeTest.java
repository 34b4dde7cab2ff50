package io.akkord.core.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        String program = "00".repeat(15) + "02616200010141ffffffffffffffff";
        PackedWriter out = new PackedWriter();
        TableCodec.write(out, OperationSpec.GATHERING.withProgram(PROGRAM));

        assertThat(HexFormat.of().formatHex(out.toBytes())).isEqualTo("c201" + program + "00");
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
        assertThat(SegmentComparison.refusal(graph, PLAIN, PLAIN.withProgram(PROGRAM), ValueComparison.BY_BYTES))
                .isEmpty();
    }

    @Test
    void anUnknownAttributeIsPassedOnAndNoTextIsMistakenForOne() {
        Attributes later = new Attributes(Map.of("of-a-later-release", "7"));
        ProgramCode program = new ProgramCode("", "bad jar\nSubmitted by eve with Other", List.of(), later);

        assertThat(stored(program)).isEqualTo(program);
        assertThat(stored(program).provenance()).isEmpty();
        assertThat(program.replacedBy("cd").inTrace("00-ab").attributes().values())
                .containsAllEntriesOf(later.values());
    }

    private static ProgramCode stored(ProgramCode program) {
        return SegmentCodec.decode(SegmentCodec.encode(PLAIN.withProgram(program)))
                .program();
    }

    @Test
    void conventionsAreStoredOnlyIfTheyDifferFromTheDefaults() {
        Conventions old = new Conventions(Optional.of("0.2"), true, false, false, true, true);
        ProgramCode program = ProgramCode.NONE.following(old);

        assertThat(stored(program).conventions()).isEqualTo(old);
        assertThat(program.following(Conventions.DEFAULT)).isEqualTo(ProgramCode.NONE);
        assertThat(old.inherited()).isEqualTo(new Conventions(Optional.empty(), true, true, true, true, false));
    }
}
