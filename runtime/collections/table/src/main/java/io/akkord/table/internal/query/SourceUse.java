package io.akkord.table.internal.query;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Input;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/** A listed source, and the inputs by which the stages of a query read it. */
public record SourceUse(TableSource.Listing listing, List<Input> inputs, List<Binding> bindings) {
    public boolean mayLeaveOutFiles() {
        return !inputs.isEmpty()
                && inputs.stream().noneMatch(input -> input.pathConditions().isEmpty());
    }

    /** The listing without the files that the query leaves out by their paths. */
    public static TableSource.Listing wantedFiles(SourceUse use) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            for (Binding binding : use.bindings) {
                binding.bind(workspace);
            }
            Predicate<List<String>> wanted = use.inputs.stream()
                    .map(input -> input.wantedPaths(workspace))
                    .reduce(Predicate::or)
                    .orElseThrow();
            TableFacts facts = use.listing.facts();
            return new TableSource.Listing(
                    facts,
                    use.listing.partitions().stream()
                            .map(partition -> partition.keeping(wanted, facts.columns()))
                            .toList(),
                    use.listing.pathColumns());
        }
    }
}
