package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.syntax.Collations;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The places where a plan reads its sources, each with the conditions and the limit that apply directly to its rows. */
final class Scans {
    /** Conditions are translated only for sources that ask for them. */
    final class Use {
        private final Origin origin;
        private final Map<Field, Column> columns;
        private final List<Supplier<Pushdown.Term>> terms = new ArrayList<>();
        private Optional<Long> limit = Optional.empty();
        private boolean keepsEachRow = true;

        private Use(Origin origin, Map<Field, Column> columns) {
            this.origin = origin;
            this.columns = columns;
        }

        void where(JsonNode condition, Dialect dialect, Scope scope) {
            for (JsonNode term : Trees.conjuncts(condition)) {

                if (!Collations.occurIn(term)) {
                    terms.add(() -> new Filters(dialect, scope, columns, isUtc).term(term));
                }
                mayDropRows();
            }
        }

        void mayDropRows() {
            keepsEachRow = false;
        }

        void limit(long rows) {
            limit = keepsEachRow ? Optional.of(rows) : limit;
        }
    }

    private final List<Use> all = new ArrayList<>();
    private final IdentityHashMap<JsonNode, Use> byNode = new IdentityHashMap<>();
    private final boolean isUtc;

    Scans(boolean isUtc) {
        this.isUtc = isUtc;
    }

    Use add(Origin origin, Map<Field, Column> columns) {
        Use use = new Use(origin, columns);
        all.add(use);
        return use;
    }

    /** Notes that a table or a SELECT does no more than filter and project the rows of a use. */
    void passesOn(JsonNode node, Use use) {
        byNode.put(node, use);
    }

    Optional<Use> behind(JsonNode table) {
        return Optional.ofNullable(
                byNode.get(Trees.type(table).equals("SUBQUERY") ? table.at("/subquery/node") : table));
    }

    /** @param definition the place of the source among those of the query */
    Pushdown of(int definition) {
        try {
            return new Pushdown(all.stream()
                    .filter(use -> !use.origin.isStage() && use.origin.index() == definition)
                    .map(use -> new Pushdown.Scan(
                            use.terms.stream().map(Supplier::get).toList(), use.limit))
                    .collect(Collectors.toCollection(LinkedHashSet::new)));
        } catch (NotDistributable notUnderstood) {
            return Pushdown.EVERYTHING;
        }
    }
}
