package io.akkord.samples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.supervisor.state.GraphState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An input is the state of a graph, as a snapshot holds it behind its checksum. It must survive a round trip. */
final class SnapshotsFuzzTarget implements FuzzTarget {
    private static final Path GOLDEN = Path.of("../../../runtime/legacy/src/test/resources/golden/snapshots");

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>(RecordedGraphs.run().snapshots());
        try (Stream<Path> files = Files.list(GOLDEN)) {
            for (Path file : files.sorted().toList()) {
                seeds.add(Files.readAllBytes(file));
            }
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Outcome<GraphState> state = Outcome.of(() -> GraphState.fromSnapshot(input), IllegalArgumentException.class);
        if (state.isAccepted()) {
            byte[] written = state.value().toSnapshot();
            assertThat(GraphState.fromSnapshot(written).toSnapshot()).isEqualTo(written);
        }
        return state.isAccepted();
    }
}
