package io.akkord.core.graph;

import io.akkord.api.internal.bytes.PackedReader;
import java.util.List;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that knows the graphs of earlier releases. */
public interface OldGraphs {

    /**
     * Reads a segment behind its format byte, and writes the {@link Conventions} of its release into its program.
     *
     * @throws IllegalArgumentException if it is damaged, or no release has this format
     */
    GraphSegment readSegment(int format, PackedReader in);

    /** Returns the bytes over which earlier releases have hashed a segment without a program. */
    byte[] asHashed(GraphSegment segment);

    /**
     * Converts a snapshot to the present format.
     *
     * @throws IllegalArgumentException if it is damaged, or no release has this format
     */
    byte[] convertSnapshot(byte[] snapshot);

    /** Returns the conventions of all earlier releases, the latest first. */
    List<Conventions> conventions();
}
