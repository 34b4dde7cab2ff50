package io.akkord.table.internal.query;

import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.query.Heading.SourceColumns;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * How a select was made that lists the columns of its inputs, as {@code with} and {@code join} do. If a plan shows that a source has
 * other columns by now, the select is made again. Equal only to itself, because its inputs are also those of the select.
 */
public final class Derivation {
    /** A relation with what is known of its columns. */
    public record Shaped(Relation relation, SchemaCache heading) {}

    private final List<Relation> inputs;
    private final Set<SourceColumns> basis;
    private final Function<List<Shaped>, Shaped> step;

    public Derivation(List<Relation> inputs, Set<SourceColumns> basis, Function<List<Shaped>, Shaped> step) {
        this.inputs = inputs;
        this.basis = basis;
        this.step = step;
    }

    /** A workflow that does not record its collections, or that has passed this point without asking, must repeat its calls. */
    public static boolean mayAskAgain() {
        return Recorded.patched("the present columns of tables");
    }

    /** Returns the columns of sources on which the text of a relation relies. */
    static Set<SourceColumns> basisOf(Relation relation) {
        Set<SourceColumns> basis = new HashSet<>();
        collect(relation, basis, Collections.newSetFromMap(new IdentityHashMap<>()));
        return basis;
    }

    private static void collect(Relation relation, Set<SourceColumns> basis, Set<Relation> seen) {
        if (relation instanceof Relation.EachPartition each) {
            collect(each.input(), basis, seen);
        } else if (relation instanceof Relation.Select select && seen.add(select)) {
            select.derivation().ifPresent(derivation -> basis.addAll(derivation.basis));
            for (Relation input : select.tables().values()) {
                collect(input, basis, seen);
            }
        }
    }

    /** Makes a relation again for the present columns of its sources. */
    static Relation renewed(Relation relation) {
        return renewed(relation, new IdentityHashMap<>()).relation();
    }

    private static Shaped renewed(Relation relation, Map<Relation, Shaped> done) {
        Shaped known = done.get(relation);
        if (known == null) {
            known = renew(relation, done);
            done.put(relation, known);
        }
        return known;
    }

    private static Shaped renew(Relation relation, Map<Relation, Shaped> done) {
        if (relation instanceof Relation.EachPartition each) {
            return unknown(new Relation.EachPartition(
                    each.sql(), renewed(each.input(), done).relation(), each.layout()));
        }
        if (!(relation instanceof Relation.Select select)) {
            return unknown(relation);
        }
        if (select.derivation().isPresent()) {
            Derivation derivation = select.derivation().get();
            Shaped[] inputs = new Shaped[derivation.inputs.size()];
            for (int i = 0; i < inputs.length; i++) {
                inputs[i] = renewed(derivation.inputs.get(i), done);
            }
            Shaped present = derivation.step.apply(List.of(inputs));
            Seed.passOn(select, present.relation());
            return present;
        }
        Map<String, Relation> tables = new HashMap<>(select.tables());
        tables.replaceAll((name, input) -> renewed(input, done).relation());
        Relation same = new Relation.Select(select.sql(), tables, select.bindings(), select.columnUse());
        return select.columnUse() == ColumnUse.PASSED_ON && tables.size() == 1
                ? new Shaped(
                        same,
                        renewed(select.tables().values().iterator().next(), done)
                                .heading())
                : unknown(same);
    }

    private static Shaped unknown(Relation relation) {
        return new Shaped(relation, SchemaCache.of(relation));
    }
}
