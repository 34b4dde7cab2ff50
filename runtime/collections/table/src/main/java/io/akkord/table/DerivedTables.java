package io.akkord.table;

import io.akkord.table.internal.query.Derivation;
import io.akkord.table.internal.query.Derivation.Shaped;
import io.akkord.table.internal.query.Heading.SourceColumns;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.schema.TableException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes tables whose SQL lists the cached columns of their inputs, such that they follow later changes of these. */
final class DerivedTables {
    private DerivedTables() {}

    /** @param step makes a select, and may be called again with the same inputs in their present shape */
    static Table of(List<Table> inputs, Function<List<Table>, Table> step) {
        List<Table> cached = inputs.stream()
                .filter(input -> !input.heading.basis().isEmpty())
                .toList();
        try {
            return derived(inputs, step);
        } catch (TableException refused) {
            // A source may have gained the column that is missing.
            if (cached.stream().filter(input -> input.heading.forget()).toList().isEmpty()) {
                throw refused;
            }
            return derived(inputs, step);
        }
    }

    private static Table derived(List<Table> inputs, Function<List<Table>, Table> step) {
        // Another thread may renew a cache meanwhile.
        Set<SourceColumns> basis = new HashSet<>();
        inputs.forEach(input -> basis.addAll(input.heading.basis()));
        Table made = step.apply(inputs);
        inputs.forEach(input -> basis.addAll(input.heading.basis()));
        if (basis.isEmpty()) {
            return made;
        }
        Derivation derivation = new Derivation(
                inputs.stream().map(input -> input.relation).toList(), basis, present -> again(inputs, present, step));
        return new Table(
                made.runner, ((Relation.Select) made.relation).derivedBy(derivation), made.heading.basedOn(basis));
    }

    private static Shaped again(List<Table> former, List<Shaped> present, Function<List<Table>, Table> step) {
        Table made = derived(
                IntStream.range(0, former.size())
                        .mapToObj(i -> new Table(
                                former.get(i).runner,
                                present.get(i).relation(),
                                present.get(i).heading()))
                        .toList(),
                step);
        return new Shaped(made.relation, made.heading);
    }
}
