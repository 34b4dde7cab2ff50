package io.akkord.table.internal.plan;

import io.akkord.table.internal.source.TableFacts;
import java.util.List;
import java.util.Optional;

/** A relation as it travels to the planner. It names those that it reads by their places in a list, where they stand before it. */
public sealed interface Definition {
    /** @param listing its place among those that the planner is given */
    record Listed(int listing) implements Definition {}

    /** Rows that tasks of the client make. */
    record Computed(TableFacts facts, int partitions) implements Definition {
        boolean isDatabase() {
            return facts.label().startsWith("jdbc:");
        }
    }

    record Select(String sql, List<Alias> tables) implements Definition {}

    record EachPartition(String sql, int input, Optional<Layout> layout) implements Definition {}

    record Alias(String name, int definition) {}
}
