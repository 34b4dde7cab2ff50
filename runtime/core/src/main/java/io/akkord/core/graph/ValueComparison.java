package io.akkord.core.graph;

import java.util.Optional;

/** Compares literals whose bytes differ by more than their {@link LayoutHeader}s. The runtime's codec stands behind it. Pure. */
public interface ValueComparison {
    /** Such literals differ. */
    ValueComparison BY_BYTES = (earlier, later) -> false;

    /** Whether they have the same content, written by different versions of their classes. */
    boolean haveSameContent(byte[] earlier, byte[] later);

    /** Names an input file or a function of a collection by which two different segments differ, if there is one. */
    default Optional<String> causeOfDifference(GraphSegment earlier, GraphSegment later) {
        return Optional.empty();
    }

    /** Whether a value of a graph that an earlier release has stored equals one that was encoded for that graph now. */
    default boolean isAsStored(byte[] stored, byte[] now) {
        return false;
    }
}
