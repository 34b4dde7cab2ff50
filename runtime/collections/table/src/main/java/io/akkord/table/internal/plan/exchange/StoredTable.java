package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.stage.Origin;

/** Rows that any number of fragments may read: those of a source, or what a stage leaves. */
public record StoredTable(Origin origin, TableFacts facts, Determinism determinism, double mostRows) {}
