package io.akkord.table.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.engine.Sql;
import io.akkord.table.plan.exchange.Fragment;
import io.akkord.table.plan.exchange.Join;
import io.akkord.table.plan.exchange.Joins;
import io.akkord.table.plan.exchange.StoredTable;
import io.akkord.table.plan.syntax.Expression;
import io.akkord.table.plan.syntax.Field;
import io.akkord.table.plan.syntax.NotDistributable;
import io.akkord.table.plan.syntax.Scope;
import io.akkord.table.plan.syntax.Trees;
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
    private static final String MARKER = "__mark_join_marker";
    private static final int ROWS_OF_A_FUNCTION = 1000;

    /** Those that give the same rows in every task. */
    private static final Set<String> PURE_FUNCTIONS =
            Set.of("range", "generate_series", "unnest", "json_each", "json_tree");

    /** @param needed the columns that are named further up */
    Fragment walk(JsonNode table, Set<JsonNode> needed, boolean needsOrder) {
        NotDistributable.when(table.hasNonNull("sample"), "a sample within a join");
        Fragment all =
                switch (Trees.type(table)) {
                    case "JOIN" -> join(table, needed);
                    case "SUBQUERY" -> named(columns(table), subquery(table.at("/subquery/node"), needsOrder));
                    case "BASE_TABLE" -> scan(
                            table, commonTable(table.path("table_name").asText()), needed);
                    case "TABLE_FUNCTION" -> query.standIns()
                            .find(table.path("function"))
                            .map(stored -> scan(table, stored, needed))
                            .orElseGet(() -> function(table));
                    case "EMPTY" -> Fragment.constant(Expression.around("(SELECT true)", List.of()), List.of(), 1);
                    default -> throw new NotDistributable(Trees.type(table));
                };
        return all.keep(
                all.fields().stream().filter(scope.fields(needed)::contains).toList());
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

    private StoredTable commonTable(String name) {
        return Optional.ofNullable(query.commonTables().get(name))
                .orElseThrow(() -> new NotDistributable("the table " + name));
    }

    private Fragment scan(JsonNode table, StoredTable stored, Set<JsonNode> needed) {
        List<JsonNode> columns = columns(table);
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

    private Fragment subquery(JsonNode select, boolean needsOrder) {
        JsonNode values = select.at("/from_table/values");
        if (values.isEmpty()) {
            return query.walk(select, needsOrder);
        }
        List<List<Expression>> rows =
                Trees.elements(values).map(scope::expressions).toList();
        String sql = "(VALUES " + Sql.list(rows, row -> "(" + Sql.list(row, Expression::sql) + ")") + ")";
        return Fragment.constant(
                Expression.around(sql, rows.stream().flatMap(List::stream).toList()),
                fresh(rows.get(0).size()),
                rows.size());
    }

    private Fragment function(JsonNode table) {
        Expression call = scope.expression(table.path("function"));
        String ordinality = table.path("with_ordinality").asText().equals("WITH_ORDINALITY") ? " WITH ORDINALITY" : "";
        boolean mayVary = call.isVolatile() || !PURE_FUNCTIONS.contains(Trees.function(table.path("function")));
        List<JsonNode> columns = columns(table);
        return named(
                columns,
                Fragment.constant(
                        new Expression(call.sql() + ordinality, call.fields(), mayVary),
                        fresh(columns.size()),
                        ROWS_OF_A_FUNCTION));
    }

    private List<Field> fresh(int count) {
        return Stream.generate(() -> query.stages().fields().fresh("value"))
                .limit(count)
                .toList();
    }

    private Fragment join(JsonNode join, Set<JsonNode> neededAbove) {
        Set<JsonNode> arguments = Trees.columns(List.of(join.at("/right/function")));
        Set<JsonNode> needed = Trees.columns(List.of(join.path("condition")));
        needed.addAll(arguments);
        needed.addAll(neededAbove);
        Fragment left = walk(join.path("left"), needed, true);
        Fragment right = walk(join.path("right"), needed, true);
        Join how = how(join, left, right);
        Fragment joined = scope.fields(arguments).isEmpty()
                ? new Joins(query.stages()).join(left, right, how)
                : Joins.lateral(left, right, how);
        if (how.kind() != Join.Kind.MARK) {
            return joined;
        }
        Field mark = query.stages().fields().fresh("found");
        scope.define(Trees.column(MARKER), mark);
        return Joins.marked(joined, MARKER, mark);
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
