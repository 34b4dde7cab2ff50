package io.akkord.core.catalogue;

/** Applies the beginnings, ends and deletions of graphs to the catalogue's state. */
sealed interface GraphRegister permits IndexedRegister, UnindexedRegister {
    /** Runs the callback as soon as every later catalogue will know that the graph is open. */
    void open(String graph, Runnable then);

    /** Whether the graph is open, or will be after the next write. */
    boolean isOpen(String graph);

    void close(CatalogueEvent.GraphClosed closed);

    void forget(CatalogueEvent.GraphForgotten forgotten);

    /** Writes all pending changes. */
    void flush(Runnable then);

    /** Like {@link #flush}, but called once a second. */
    default void tick(Runnable then) {
        flush(then);
    }
}
