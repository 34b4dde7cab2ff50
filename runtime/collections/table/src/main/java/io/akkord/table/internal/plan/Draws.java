package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.api.StableHash;
import io.akkord.table.internal.operand.Syntax;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes {@code random()} a hash of a seed and the number of the row, so that all queries see the same value. Each call is
 * marked before the engine plans, in a way that keeps its meaning, and is replaced where the plan has it. A sample without a
 * seed gets one.
 */
final class Draws {
    private static final long FIRST_MARK = 987_654_321_000L;
    private static final int MOST_MARKS = 1_000_000;

    private final Syntax syntax;
    private final List<Long> seeds = new ArrayList<>();

    Draws(Dialect dialect) {
        this.syntax = new Syntax(dialect, Map.of());
    }

    /** Marks the calls in a select. Its OFFSET keeps later filters from changing the numbers of its rows. */
    String marked(String select, long seed) {
        int first = seeds.size();
        try {
            JsonNode marked = syntax.rewrite(syntax.dialect().parse(select), Draws::drawsOtherwise, node -> {
                if (!isRandom(node)) {
                    return node;
                }
                seeds.add(StableHash.draw(seed, seeds.size() - first) >>> 1);
                return syntax.build("least(random(), " + (FIRST_MARK + seeds.size() - 1) + ")");
            });
            List<ObjectNode> samples = samplesWithoutSeed(marked).toList();
            for (int i = 0; i < samples.size(); i++) {
                samples.get(i).put("seed", StableHash.draw(~seed, i) >>> (Integer.SIZE + 1));
            }
            if (seeds.size() == first) {
                return samples.isEmpty() ? select : syntax.dialect().printQuery(marked);
            }
            return "FROM (" + syntax.dialect().printQuery(marked) + ") OFFSET 0";
        } catch (NotDistributable unreadable) {
            // The engine says what is wrong with it when it is planned.
            return select;
        }
    }

    /** Each round of a recursion must choose other rows. */
    private static Stream<ObjectNode> samplesWithoutSeed(JsonNode tree) {
        if (Fallbacks.isRecursion(tree)) {
            return Stream.empty();
        }
        Stream<ObjectNode> inner = Trees.elements(tree).flatMap(Draws::samplesWithoutSeed);
        return tree.path("sample") instanceof ObjectNode sample
                        && sample.path("seed").asLong(-1) < 0
                ? Stream.concat(inner, Stream.of(sample))
                : inner;
    }

    /** Whether the result of a node depends on the numbers of its rows. */
    static boolean needsNumbers(JsonNode node) {
        return isDraw(node) || node.hasNonNull("sample");
    }

    /** Whether one call in a node stands for several values in a row, or several calls may stand for one key. */
    private static boolean drawsOtherwise(JsonNode node) {
        return Trees.is(node, "LAMBDA")
                || Trees.contains(node.path("group_expressions"), Draws::isRandom)
                || (node.has("class")
                        && Trees.contains(node, star -> star.path("columns").asBoolean()));
    }

    private static boolean isRandom(JsonNode node) {
        return Trees.function(node).equalsIgnoreCase("random")
                && node.path("arguments").isEmpty();
    }

    static boolean isDraw(JsonNode node) {
        return markOf(node) >= 0;
    }

    private static int markOf(JsonNode node) {
        List<JsonNode> arguments = Trees.function(node).equals("least") ? Trees.arguments(node) : List.of();
        return arguments.size() == 2 && isRandom(arguments.getFirst())
                ? Trees.constant(arguments.getLast()).stream()
                        .filter(text -> text.matches("\\d{12}(\\.0)?"))
                        .map(text -> (long) Double.parseDouble(text) - FIRST_MARK)
                        .filter(mark -> mark >= 0 && mark < MOST_MARKS)
                        .findAny()
                        .orElse(-1L)
                        .intValue()
                : -1;
    }

    /** Returns the value of a marked call in the row with a number. */
    Expression value(JsonNode draw, Field number) {
        NotDistributable.when(markOf(draw) >= seeds.size(), "a call that looks like a marked one");
        return Expression.around(
                "(hash(xor(hash(%s), %s::UBIGINT)) >> 11)::DOUBLE / %s"
                        .formatted(number.sql(), seeds.get(markOf(draw)), 1L << 53),
                List.of(Expression.of(number)));
    }
}
