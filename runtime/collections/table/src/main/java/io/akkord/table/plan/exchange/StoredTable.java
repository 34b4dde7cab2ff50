package io.akkord.table.plan.exchange;

import io.akkord.table.source.TableFacts;
import io.akkord.table.stage.Origin;

/** Rows that any number of fragments may read: those of a source, or what a stage leaves. */
public record StoredTable(Origin origin, TableFacts facts, Determinism determinism, double mostRows) {}
