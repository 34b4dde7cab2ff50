package io.akkord.core.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.Sums;
import io.akkord.core.graph.compiler.GraphCompiler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitTableTest {

    /** Task 0 waits for the signal "a", and task 1 for "b". */
    private final CompiledGraph graph = CompiledGraph.of(new GraphCompiler(
                    Sums.encoder(), GraphOptions.DEFAULT.withoutFusion())
            .extend(Map.of(
                    "both", Task.gather(List.of(Task.awaiting("a", Long.class), Task.awaiting("b", Long.class))))));

    private WaitTable received(String... names) {
        WaitTable table = new WaitTable(graph);
        for (int id = 0; id < names.length; id++) {
            table.receive(id + 1, names[id], Given.of(new byte[] {1}), List.of());
        }
        return table;
    }

    private static byte[] bytes(WaitTable table) {
        PackedWriter out = new PackedWriter();
        table.writeTo(out);
        return out.toBytes();
    }

    private WaitTable restored(WaitTable table) {
        WaitTable copy = new WaitTable(graph);
        copy.readFrom(new PackedReader(bytes(table)));
        return copy;
    }

    @Test
    void signalsThatAreHeldKeepTheirOrderInASnapshot() {
        WaitTable table = received("b", "a");
        table.takeSignal(0);
        table.takeSignal(1);

        WaitTable copy = restored(table);

        assertThat(copy.arrivalOf(1)).isLessThan(copy.arrivalOf(0));
    }

    @Test
    void aSignalReturnsToTheSamePlaceWithAndWithoutASnapshot() {

        WaitTable table = received("b", "a", "b", "a");
        table.takeSignal(0);
        WaitTable copy = restored(table);

        table.returnSignal(0);
        copy.returnSignal(0);

        assertThat(bytes(copy)).isEqualTo(bytes(table));
    }

    @Test
    void aStoredValueOfATaskThatTheGraphLacksIsRefused() {
        WaitTable table = received("a");
        table.takeSignal(0);
        PackedReader stored = new PackedReader(bytes(table));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new WaitTable(new CompiledGraph()).readFrom(stored))
                .withMessageContaining("task 0 of 0");
    }
}
