package io.akkord.table.format;

/**
 * Describes the commit with which a write has changed a Delta Lake table.
 *
 * @param version the version of the table that the commit has created, which {@link TableVersion#number} selects
 * @param rowsWritten the number of new rows, not counting rows that were only copied to another file
 * @param rowsRemoved the number of rows that were deleted or replaced, or -1 if the table's log lacks the counts
 * @param filesAdded the number of new data files
 * @param filesRemoved the number of data files that are no longer part of the table
 */
public record DeltaCommit(long version, long rowsWritten, long rowsRemoved, int filesAdded, int filesRemoved) {}
