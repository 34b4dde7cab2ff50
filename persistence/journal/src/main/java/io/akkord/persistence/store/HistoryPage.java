package io.akkord.persistence.store;

import java.util.List;

/**
 * Consecutive events of a history, unverified.
 *
 * @param lastEvent the number of the last event of the whole history; it may be 0 if the page is empty
 */
public record HistoryPage(List<JournalEntry> events, long lastEvent) {}
