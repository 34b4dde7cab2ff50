package io.akkord.table.internal.query;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphRejectedException;
import io.akkord.table.internal.query.Heading.SourceColumns;
import io.akkord.table.schema.TableException;
import java.util.Set;

/** Plans a relation for the columns that its sources have now. That costs further graphs only if they have changed. */
record Planning(Runner runner, boolean adapts) {
    private record Planned(Relation relation, Query query) {}

    Query of(Relation relation) {
        Set<SourceColumns> basis = Derivation.basisOf(relation);
        if (basis.isEmpty() || !Derivation.mayAskAgain()) {
            return runner.planAsWritten(relation, adapts);
        }
        return runner.name().isEmpty() ? present(relation, basis).query() : named(relation, basis);
    }

    private Planned present(Relation relation, Set<SourceColumns> basis) {
        Runner unnamed = runner.unnamed();
        try {
            Query query = unnamed.planAsWritten(relation, adapts);
            if (Heading.of(query).basis().containsAll(basis)) {
                return new Planned(relation, query);
            }
        } catch (TableException refused) {
            if (refused.getCause() instanceof GraphCancelledException) {
                throw refused;
            }
            Relation renewed = Derivation.renewed(relation);
            if (Derivation.basisOf(renewed).equals(basis)) {
                throw refused;
            }
            return planned(renewed);
        }
        return planned(Derivation.renewed(relation));
    }

    private Planned planned(Relation relation) {
        return new Planned(relation, runner.unnamed().planAsWritten(relation, adapts));
    }

    /** A name gets only one plan, so the columns are checked beforehand. An earlier call may have used the former ones. */
    private Query named(Relation relation, Set<SourceColumns> basis) {
        Relation present;
        try {
            present = present(relation, basis).relation();
        } catch (TableException refused) {
            // The recorded plan may do without the sources. Otherwise, the failure is recorded under the name.
            return runner.planAsWritten(relation, adapts);
        }
        try {
            return runner.planAsWritten(present, adapts);
        } catch (GraphRejectedException other) {
            return runner.planAsWritten(relation, adapts);
        }
    }
}
