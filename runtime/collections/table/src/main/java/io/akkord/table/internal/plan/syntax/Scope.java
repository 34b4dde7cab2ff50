package io.akkord.table.internal.plan.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The fields that stand for columns, and for what has been computed already, in the expressions of one SELECT. */
public final class Scope {
    private final Dialect dialect;
    private final Map<JsonNode, Field> known = new HashMap<>();

    public Scope(Dialect dialect) {
        this.dialect = dialect;
    }

    public void define(JsonNode tree, Field field) {
        known.put(Trees.withoutAlias(tree), field);
    }

    public Optional<Field> lookUp(JsonNode tree) {
        return tree.has("class") ? Optional.ofNullable(known.get(Trees.withoutAlias(tree))) : Optional.empty();
    }

    /** The fields of those columns that are known so far. */
    public Set<Field> fields(Set<JsonNode> columns) {
        return columns.stream().flatMap(column -> lookUp(column).stream()).collect(Collectors.toSet());
    }

    public List<Expression> expressions(Iterable<JsonNode> trees) {
        List<Expression> all = new ArrayList<>();
        trees.forEach(tree -> all.add(expression(tree)));
        return all;
    }

    public Expression expression(JsonNode tree) {
        return expression(tree, false);
    }

    /** Returns a condition, which may have collations; {@link Expression#TRUE} if there is none. */
    public Expression condition(JsonNode tree) {
        return tree.isObject() ? expression(tree, Collations.occurIn(tree)) : Expression.TRUE;
    }

    /** Returns the text of a whole query, in which no name is replaced. */
    public String query(JsonNode query) {
        ObjectNode subquery = JsonNodeFactory.instance
                .objectNode()
                .put("class", "SUBQUERY")
                .put("type", "SUBQUERY")
                .put("subquery_type", "SCALAR")
                .put("comparison_type", "INVALID");
        subquery.putObject("subquery").set("node", query);
        return "FROM " + dialect.print(List.of(subquery));
    }

    private Expression expression(JsonNode tree, boolean keepsCollations) {
        Set<Field> read = new LinkedHashSet<>();
        JsonNode resolved = resolve(Trees.withoutAlias(tree), read, keepsCollations);
        if (Trees.is(resolved, "COLUMN_REF") && !read.isEmpty()) {
            return Expression.of(read.iterator().next());
        }
        boolean isVolatile = !Trees.find(List.of(resolved), dialect::isVolatile).isEmpty();
        return new Expression(dialect.print(List.of(resolved)), List.copyOf(read), isVolatile);
    }

    private JsonNode resolve(JsonNode tree, Set<Field> read, boolean keepsCollations) {
        Optional<Field> field = lookUp(tree);
        if (field.isPresent()) {
            read.add(field.get());
            return Trees.column(field.get().name())
                    .put("alias", tree.path("alias").asText());
        }
        NotDistributable.when(Trees.is(tree, "SUBQUERY"), "a subquery that is no join");
        NotDistributable.when(
                Trees.is(tree, "STAR") || Trees.is(tree, "POSITIONAL_REFERENCE"), "columns without names");
        boolean keeps = keepsCollations || (Collations.isComparison(tree) && Collations.occurIn(tree));
        NotDistributable.when(!keeps && Collations.isCollation(tree), "a collation");
        return !keeps && Trees.is(tree, "COLLATE")
                ? resolve(tree.path("child"), read, false)
                : Trees.mapChildren(tree, child -> resolve(child, read, keeps));
    }
}
