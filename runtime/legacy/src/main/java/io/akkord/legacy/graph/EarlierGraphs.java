package io.akkord.legacy.graph;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OldGraphs;
import io.akkord.legacy.Release;
import java.util.List;
import java.util.stream.Stream;

/** The service through which the core reads the graphs of earlier releases. */
public final class EarlierGraphs implements OldGraphs {

    @Override
    public GraphSegment readSegment(int format, PackedReader in) {
        return new SegmentReader(format, in).read();
    }

    @Override
    public byte[] asHashed(GraphSegment segment) {
        return HashedSegments.encode(segment);
    }

    @Override
    public byte[] convertSnapshot(byte[] snapshot) {
        return new SnapshotConverter(snapshot).convert();
    }

    @Override
    public List<Conventions> conventions() {
        return Stream.of(Release.values()).map(Release::conventions).toList();
    }
}
