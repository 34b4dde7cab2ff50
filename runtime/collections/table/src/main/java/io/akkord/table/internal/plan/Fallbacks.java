package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Ordered;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.syntax.Collations;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides and remembers which parts of one plan run as {@link OneTask}. */
final class Fallbacks {
    private final JsonNode plan;
    private final Dialect dialect;
    private final boolean hasCollation;
    private final boolean hasRecursion;

    /** A part that has failed is not tried again when an enclosing part fails, which would take exponential time. */
    private final IdentityHashMap<JsonNode, String> failures = new IdentityHashMap<>();

    private final NavigableMap<Integer, String> reasonsByStage = new TreeMap<>();
    private boolean isAbandoned;

    Fallbacks(JsonNode plan, Dialect dialect) {
        this.plan = plan;
        this.dialect = dialect;
        this.hasCollation = Collations.escape(plan);
        this.hasRecursion = Trees.contains(plan, Fallbacks::isRecursion);
    }

    /**
     * Returns what {@code spread} plans, or else one task. The whole query is {@link NotDistributable} if that
     * cannot be planned either, or if nothing in it needs the planner: a table with several partitions, a window or a random value.
     */
    Ordered plan(QueryWalk walk, JsonNode query, Supplier<Ordered> spread) {
        Stages stages = walk.stages();
        int before = stages.all().size();
        if (!failures.containsKey(query)) {
            try {
                NotDistributable.when(hasCollation && Collations.escape(query), "a collation");
                NotDistributable.when(
                        hasRecursion && (definesRecursion(query) || limitsRecursion(query)), "a recursion");
                return spread.get();
            } catch (NotDistributable cause) {
                isAbandoned = isAbandoned
                        || !Trees.contains(plan, node -> hasPartitions(walk, node) || OrderUse.needsPlanner(node));
                if (isAbandoned) {
                    throw cause;
                }
                failures.put(query, String.valueOf(cause.getMessage()));
                stages.keepFirst(before);
                reasonsByStage.tailMap(before, false).clear();
            }
        }
        String reason = Objects.requireNonNull(failures.get(query));
        try {
            Fragment rows = new OneTask(walk).plan(query);
            explainLastStage(stages, reason);
            return Ordered.of(rows, true, Ordered.NO_SOURCE);
        } catch (NotDistributable cause) {
            isAbandoned = true;
            throw new NotDistributable(reason);
        }
    }

    private static boolean hasPartitions(QueryWalk walk, JsonNode table) {
        return Trees.type(table).equals("TABLE_FUNCTION")
                && walk.storedTable(table)
                                .map(stored -> stored.origin().partitions())
                                .or(() -> new FromWalk(walk, new Scope(walk.dialect()))
                                        .series(table)
                                        .map(series -> series.tasks(walk.stages())))
                                .orElse(1)
                        > 1;
    }

    void explainLastStage(Stages stages, String reason) {
        reasonsByStage.put(stages.all().size(), reason);
    }

    List<String> remarks() {
        return reasonsByStage.entrySet().stream()
                .map(entry -> remark(entry.getKey(), entry.getValue()))
                .toList();
    }

    static String remark(int stage, @Nullable String reason) {
        return "stage " + stage + " is one task, as the query has " + reason;
    }

    /** Stored rows lose their collation, and a recursion may end only because its reader stops. */
    boolean mayStore(JsonNode query) {
        return !(hasCollation && Collations.escape(query)) && !(hasRecursion && streamsRecursion(query));
    }

    static boolean isRecursion(JsonNode node) {
        return Trees.type(node).equals("RECURSIVE_CTE_NODE");
    }

    private static boolean definesRecursion(JsonNode query) {
        return Trees.elements(query.at("/cte_map/map")).anyMatch(entry -> isRecursion(entry.at("/value/query_node")));
    }

    private boolean limitsRecursion(JsonNode query) {
        Predicate<JsonNode> isLimit = node -> Trees.type(node).equals("LIMIT_MODIFIER");
        return (Trees.contains(query.path("modifiers"), isLimit) && streamsRecursion(query))
                || (streamsRecursion(query.path("cte_map")) && Trees.contains(query, isLimit));
    }

    /** Whether rows of a recursion reach the top of a tree without passing an operator that waits for all of them. */
    private boolean streamsRecursion(JsonNode tree) {
        boolean waits = !tree.path("group_sets").isEmpty()
                || Trees.contains(tree.path("select_list"), dialect::isAggregate)
                || Trees.elements(tree.path("modifiers"))
                        .anyMatch(each -> Trees.type(each).equals("ORDER_MODIFIER"));
        return isRecursion(tree) || (!waits && Trees.elements(tree).anyMatch(this::streamsRecursion));
    }
}
