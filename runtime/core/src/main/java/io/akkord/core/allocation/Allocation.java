package io.akkord.core.allocation;

import java.util.List;

/**
 * The allocator's answer to a graph.
 *
 * @param allocator differs between allocators that follow each other
 * @param term grows whenever {@code contended} changes
 * @param contended whether all graphs have to wait for grants
 * @param grants all that the graph has not confirmed yet
 * @param reason why the graph waits, or empty
 * @param farBack whether so many graphs are ahead of this one that it may be passivated
 * @param renews whether the graph may refill the slots that its own tasks free, until the next answer
 */
public record Allocation(
        long allocator,
        long term,
        boolean contended,
        List<SlotGrant> grants,
        String reason,
        boolean farBack,
        boolean renews) {}
