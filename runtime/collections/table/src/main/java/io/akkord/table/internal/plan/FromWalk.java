package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Join;
import io.akkord.table.internal.plan.exchange.Joins;
import io.akkord.table.internal.plan.exchange.Ordered;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.exchange.Verbatim;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.rewrite.JoinRewrites;
import io.akkord.table.internal.rewrite.Series;
import io.akkord.table.schema.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Goes through the tables and joins of one SELECT, and makes their columns known in its scope. */
record FromWalk(QueryWalk query, Scope scope) {
    private static final double ROWS_OF_A_FUNCTION = 1000;

    /** Those that give the same rows in every task. */
    private static final Set<String> PURE_FUNCTIONS =
            Set.of("range", "generate_series", "unnest", "json_each", "json_tree");

    /** @param needed the columns that are named further up */
    Ordered from(JsonNode select, Set<JsonNode> needed, boolean needsOrder) {
        JsonNode table = select.path("from_table");
        return walk(
                table,
                needed,
                needsOrder,
                select.hasNonNull("sample")
                        ? Map.of()
                        : WindowSyntax.limits(select.path("where_clause"), columns(table)));
    }

    private Ordered walk(JsonNode table, Set<JsonNode> needed, boolean needsOrder, Map<Integer, Long> limits) {
        NotDistributable.when(table.hasNonNull("sample"), "a sample within a join");
        Ordered all = switch (Trees.type(table)) {
            case "JOIN" -> join(table, needed, needsOrder);
            case "SUBQUERY" -> {
                Ordered rows = subquery(table.at("/subquery/node"), needsOrder, limits);
                yield rows.after(named(columns(table), rows.rows()));
            }
            case "BASE_TABLE" -> query.scanned(table, scan(table, commonTable(table), needed), needsOrder);
            case "TABLE_FUNCTION" ->
                query.storedTable(table)
                        .map(stored -> query.scanned(table, scan(table, stored, needed), needsOrder))
                        .orElseGet(() -> generated(function(table), needsOrder));
            case "EMPTY" ->
                generated(Fragment.constant(Expression.around("(SELECT true)", List.of()), List.of(), 1), needsOrder);
            default -> throw new NotDistributable(Trees.type(table));
        };
        return all.after(all.rows()
                .keep(all.rows().fields().stream()
                        .filter(scope.fields(needed)::contains)
                        .toList()));
    }

    private static Ordered generated(Fragment rows, boolean needsOrder) {
        return Ordered.of(rows, needsOrder, Ordered.NO_SOURCE);
    }

    private static List<JsonNode> columns(JsonNode table) {
        return Trees.elements(table.path("column_name_alias"))
                .<JsonNode>map(name -> Trees.column(table.path("alias").asText(), name.asText()))
                .toList();
    }

    private Fragment named(List<JsonNode> columns, Fragment rows) {
        for (int i = 0; i < columns.size(); i++) {
            scope.define(columns.get(i), rows.fields().get(i));
        }
        return rows;
    }

    private StoredTable commonTable(JsonNode table) {
        return query.storedTable(table)
                .orElseThrow(() -> new NotDistributable(
                        "the table " + table.path("table_name").asText()));
    }

    private Fragment scan(JsonNode table, StoredTable stored, Set<JsonNode> needed) {
        List<JsonNode> columns = columns(table);
        NotDistributable.when(
                columns.size() < stored.facts().columns().size(), "a table whose columns the plan does not name");
        List<Integer> read = IntStream.range(0, stored.facts().columns().size())
                .filter(i -> needed.contains(columns.get(i)))
                .boxed()
                .toList();
        Fragment rows = query.stages().scan(stored, read);
        Map<Field, Column> sources = new HashMap<>();
        for (int i = 0; i < read.size(); i++) {
            sources.put(rows.fields().get(i), stored.facts().columns().get(read.get(i)));
        }
        query.scans().passesOn(table, query.scans().add(stored.origin(), sources));
        return named(read.stream().map(columns::get).toList(), rows);
    }

    private Ordered subquery(JsonNode select, boolean needsOrder, Map<Integer, Long> limits) {
        JsonNode values = select.at("/from_table/values");
        if (values.isEmpty()) {
            return query.walk(select, needsOrder, limits);
        }
        List<List<Expression>> rows =
                Trees.elements(values).map(scope::expressions).toList();
        String sql = "(VALUES " + Sql.list(rows, row -> "(" + Sql.list(row, Expression::sql) + ")") + ")";
        return generated(
                Fragment.constant(
                        Expression.around(
                                sql, rows.stream().flatMap(List::stream).toList()),
                        fresh(rows.getFirst().size()),
                        rows.size()),
                needsOrder);
    }

    private Fragment function(JsonNode table) {
        Expression call = scope.expression(table.path("function"));
        String ordinality = table.path("with_ordinality").asText().equals("WITH_ORDINALITY") ? " WITH ORDINALITY" : "";
        boolean mayVary = call.isVolatile() || !PURE_FUNCTIONS.contains(Trees.function(table.path("function")));
        List<JsonNode> columns = columns(table);
        List<Field> fields = fresh(columns.size());
        Optional<Series> series = series(table);
        return named(
                columns,
                series.filter(each -> each.tasks(query.stages()) > 1)
                        .map(each -> each.spread(fields, query.stages()))
                        .orElseGet(() -> Fragment.constant(
                                new Expression(call.sql() + ordinality, call.fields(), mayVary),
                                fields,
                                series.map(each -> (double) each.count()).orElse(ROWS_OF_A_FUNCTION))));
    }

    Optional<Series> series(JsonNode table) {
        JsonNode call = table.path("function");
        return Series.FUNCTIONS.contains(Trees.function(call))
                        && Trees.columns(List.of(call)).isEmpty()
                ? Series.of(Trees.function(call), scope.expressions(Trees.arguments(call)), query.dialect())
                : Optional.empty();
    }

    private List<Field> fresh(int count) {
        return Stream.generate(() -> query.stages().fields().fresh("value"))
                .limit(count)
                .toList();
    }

    private Ordered join(JsonNode join, Set<JsonNode> neededAbove, boolean needsOrder) {
        Set<JsonNode> arguments = Trees.columns(List.of(join.at("/right/function")));
        Set<JsonNode> needed = Trees.columns(List.of(join.path("condition")));
        needed.addAll(arguments);
        needed.addAll(neededAbove);
        OrderUse use = query.orderUse();
        Stages stages = query.stages();
        Ordered left = walk(join.path("left"), needed, use.ofSide(join, "left", needsOrder), Map.of());
        Ordered right = walk(join.path("right"), needed, use.ofSide(join, "right", needsOrder), Map.of());
        if (join.path("ref_type").asText().equals("POSITIONAL")) {
            Fragment pairs = Verbatim.positional(
                    left.arranged(stages).rows(), right.arranged(stages).rows(), stages);
            query.fallbacks().explainLastStage(stages, "a POSITIONAL join");
            return Ordered.of(pairs, needsOrder, Math.min(left.source(), right.source()));
        }
        boolean isLateral = !scope.fields(arguments).isEmpty();
        Ordered first = kept(join, "left", left, right);
        Ordered second;
        if (isLateral) {
            // A function of each left row cannot be numbered by itself.
            second = right.hasOrder() ? right.identifiedBy(right.rows().fields()) : right;
        } else {
            second = kept(join, "right", right, left);
        }
        return Ordered.joined(join(join, first.rows(), second.rows(), isLateral), first, second);
    }

    /** A side of a join with the keys that it gives to the order of the result. */
    private Ordered kept(JsonNode join, String name, Ordered side, Ordered other) {
        boolean decides = query.orderUse().isTotal()
                || query.orderUse().onlyExtends(join, name)
                || (side.isSorted() && side.source() <= other.source());
        return decides ? side.pinned(query.stages()) : side.unordered();
    }

    private Fragment join(JsonNode join, Fragment left, Fragment right, boolean isLateral) {
        Join how = how(join, left, right);
        JoinRewrites rewrites = new JoinRewrites(query.stages());
        if (how.kind() == Join.Kind.MARK) {
            Field mark = query.stages().fields().fresh("found");
            scope.define(Trees.column(JoinRewrites.MARKER), mark);
            return isLateral
                    ? Joins.marked(Joins.lateral(left, right, how), JoinRewrites.MARKER, mark)
                    : rewrites.mark(left, right, how, mark);
        }
        if (isLateral) {
            return Joins.lateral(left, right, how);
        }
        Optional<JoinRewrites.Inequality> asOf =
                how.isAsOf() ? inequality(join.path("condition"), left, right) : Optional.empty();
        return asOf.map(by -> rewrites.asOf(left, right, how, by))
                .orElseGet(() -> new Joins(query.stages()).join(left, right, how));
    }

    private Optional<JoinRewrites.Inequality> inequality(JsonNode term, Fragment left, Fragment right) {
        boolean isGreater = Trees.type(term).startsWith("COMPARE_GREATERTHAN");
        if (!isGreater && !Trees.type(term).startsWith("COMPARE_LESSTHAN")) {
            return Optional.empty();
        }
        Expression one = scope.expression(term.path("left"));
        Expression other = scope.expression(term.path("right"));
        return Stream.of(
                        new JoinRewrites.Inequality(one, other, isGreater),
                        new JoinRewrites.Inequality(other, one, !isGreater))
                .filter(by -> isOf(by.left(), left) && isOf(by.right(), right))
                .findFirst();
    }

    private Join how(JsonNode join, Fragment left, Fragment right) {
        String form = join.path("ref_type").asText();
        if (form.equals("CROSS")) {
            return Join.CROSS;
        }
        NotDistributable.when(
                !Set.of("REGULAR", "ASOF").contains(form) || !join.hasNonNull("condition"), "a " + form + " join");
        String type = join.path("join_type").asText();
        Join.Kind kind = Stream.of(Join.Kind.values())
                .filter(each -> each.name().equals(type))
                .findFirst()
                .orElseThrow(() -> new NotDistributable("a " + type + " join"));
        List<JsonNode> terms = Trees.conjuncts(join.get("condition"));
        List<Join.Key> keys =
                terms.stream().flatMap(term -> key(term, left, right).stream()).toList();
        return new Join(
                kind, form.equals("ASOF"), scope.expression(join.get("condition")), keys, terms.size() - keys.size());
    }

    /** The engine has cast both sides of a comparison to one type, so equal values have equal hashes. */
    private Optional<Join.Key> key(JsonNode term, Fragment left, Fragment right) {
        boolean matchesNull = Trees.type(term).equals("COMPARE_NOT_DISTINCT_FROM");
        if (!matchesNull && !Trees.type(term).equals("COMPARE_EQUAL")) {
            return Optional.empty();
        }
        Expression one = scope.expression(term.path("left"));
        Expression other = scope.expression(term.path("right"));
        return Stream.of(new Join.Key(one, other, matchesNull), new Join.Key(other, one, matchesNull))
                .filter(key -> isOf(key.left(), left) && isOf(key.right(), right))
                .findFirst();
    }

    private static boolean isOf(Expression key, Fragment side) {
        return !key.isVolatile() && !key.fields().isEmpty() && side.fields().containsAll(key.fields());
    }
}
