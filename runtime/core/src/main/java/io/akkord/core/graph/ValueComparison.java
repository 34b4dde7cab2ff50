package io.akkord.core.graph;

/** Compares literals whose bytes differ by more than their {@link LayoutHeader}s. The runtime's codec stands behind it. Pure. */
public interface ValueComparison {
    /** Such literals differ. */
    ValueComparison BY_BYTES = (earlier, later) -> false;

    /** Whether they have the same content, written by different versions of their classes. */
    boolean haveSameContent(byte[] earlier, byte[] later);
}
