package io.akkord.samples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import java.util.List;

/** An input is a stored segment. It must survive a round trip, and a graph must take it or refuse it clearly. */
final class SegmentsFuzzTarget implements FuzzTarget {

    @Override
    public List<byte[]> seeds() {
        return RecordedGraphs.run().segments();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Outcome.of(() -> CompiledGraph.of(SegmentCodec.decodeToAppend(input)), IllegalArgumentException.class);
        Outcome<GraphSegment> segment = Outcome.of(() -> SegmentCodec.decode(input), IllegalArgumentException.class);
        if (segment.isAccepted()) {
            byte[] written = SegmentCodec.encode(segment.value());
            assertThat(SegmentCodec.encode(SegmentCodec.decode(written))).isEqualTo(written);
        }
        return segment.isAccepted();
    }
}
