package io.akkord.persistence.store;

import java.util.List;

/**
 * The keys of the graphs whose histories have changed.
 *
 * @param isComplete whether {@code kept} has all graphs, so that whatever was known before is to be forgotten
 * @param gone graphs that were deleted, or are not submitted yet
 */
public record IndexChanges(boolean isComplete, List<String> kept, List<String> gone) {}
