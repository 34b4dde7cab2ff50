package io.akkord.core.allocation;

/**
 * A supervisor's complete report to the allocator. It replaces the one before, so reports may be lost or repeated.
 *
 * @param obeys whether the graph dispatches only on grants
 * @param allocator identifies the allocator that made the last grant
 * @param lastGrant the graph has used or given back all grants up to this number
 */
public record SlotClaim(
        String graph, Entitlement entitlement, SlotUsage usage, boolean obeys, long allocator, long lastGrant) {}
