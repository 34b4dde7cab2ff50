package io.akkord.table.plan.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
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
        Set<Field> read = new LinkedHashSet<>();
        JsonNode resolved = resolve(Trees.withoutAlias(tree), read);
        if (Trees.is(resolved, "COLUMN_REF") && !read.isEmpty()) {
            return Expression.of(read.iterator().next());
        }
        boolean isVolatile = !Trees.find(List.of(resolved), dialect::isVolatile).isEmpty();
        return new Expression(dialect.print(List.of(resolved)), List.copyOf(read), isVolatile);
    }

    private JsonNode resolve(JsonNode tree, Set<Field> read) {
        Optional<Field> field = lookUp(tree);
        if (field.isPresent()) {
            read.add(field.get());
            return Trees.column(field.get().name())
                    .put("alias", tree.path("alias").asText());
        }
        NotDistributable.when(Trees.is(tree, "SUBQUERY"), "a subquery that is no join");
        NotDistributable.when(
                Trees.is(tree, "STAR") || Trees.is(tree, "POSITIONAL_REFERENCE"), "columns without names");
        NotDistributable.when(
                tree.has("collation") && !tree.get("collation").asText().equals("C"), "a collation");
        if (Trees.is(tree, "COLLATE")) {
            return resolve(tree.path("child"), read);
        }
        if (tree.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            tree.forEach(child -> copy.add(resolve(child, read)));
            return copy;
        }
        if (tree.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            tree.properties().forEach(child -> copy.set(child.getKey(), resolve(child.getValue(), read)));
            return copy;
        }
        return tree;
    }
}
