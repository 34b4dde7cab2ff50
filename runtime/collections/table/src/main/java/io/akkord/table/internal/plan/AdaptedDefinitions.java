package io.akkord.table.internal.plan;

import io.akkord.table.internal.operand.DatabaseTexts;
import io.akkord.table.internal.operand.Operands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Passes the definitions of a query through {@link Operands}. */
final class AdaptedDefinitions {
    private AdaptedDefinitions() {}

    static List<Definition> of(List<Definition> definitions, List<Adaptation.Source> sources, Operands operands) {
        Set<Integer> fetched = new HashSet<>();
        for (Definition definition : definitions) {
            if (definition instanceof Definition.Select select && convertsFetchedRows(select)) {
                fetched.add(select.tables().getFirst().definition());
            }
        }
        List<Definition> adapted = new ArrayList<>();
        for (Definition definition : definitions) {
            if (definition instanceof Definition.Listed listed) {
                operands.addSource(sources.get(listed.listing()).facts().columns());
            } else if (definition instanceof Definition.Computed computed && !fetched.contains(adapted.size())) {
                operands.addSource(computed.facts().columns());
            } else if (definition instanceof Definition.Select select && convertsFetchedRows(select)) {
                operands.addFetched(select.sql());
            }
            adapted.add(
                    definition instanceof Definition.Select select && !convertsFetchedRows(select)
                            ? new Definition.Select(operands.adapt(select.sql()), select.tables())
                            : definition);
        }
        return adapted;
    }

    private static boolean convertsFetchedRows(Definition.Select select) {
        return select.tables().size() == 1 && select.tables().getFirst().name().equals(DatabaseTexts.FETCHED);
    }
}
