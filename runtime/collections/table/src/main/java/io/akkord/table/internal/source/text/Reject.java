package io.akkord.table.internal.source.text;

/**
 * A row that was skipped.
 *
 * @param row from 1, at the start of its piece of the file
 * @param column empty if the cause does not lie in one column
 * @param text the row as it is written, or empty if the file is not read line by line
 */
public record Reject(long row, String column, String type, String text, String message) {}
