package io.akkord.table;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.value.Parameter;
import io.akkord.table.schema.TableException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A piece of SQL, with the values and functions that it names. */
record BoundSql(String sql, List<Binding> bindings) {
    /** The engine plans by recursion, and some hundred selects at once end its process. */
    private static final int MOST_SELECTS = 48;

    BoundSql {
        if (!UnicodeText.isWellFormed(sql)) {
            // The engine would read a question mark in its place.
            throw new TableException(UnicodeText.describeLoneSurrogate("the SQL text", sql));
        }
    }

    /** Pieces one after the other: fragments, and texts and numbers of the library, which are taken as SQL. */
    static BoundSql of(Object... pieces) {
        return join(
                "",
                Stream.of(pieces)
                        .map(piece -> piece instanceof BoundSql fragment
                                ? fragment
                                : new BoundSql(piece.toString(), List.of()))
                        .toList());
    }

    static <T> BoundSql list(Collection<T> elements, Function<T, BoundSql> written) {
        return join(", ", elements.stream().map(written).toList());
    }

    static BoundSql join(String separator, List<BoundSql> fragments) {
        return new BoundSql(
                fragments.stream().map(BoundSql::sql).collect(Collectors.joining(separator)), bindingsOf(fragments));
    }

    /** A user's text with its placeholders filled. */
    static BoundSql filled(String text, List<BoundSql> arguments) {
        return new BoundSql(
                SqlScript.fill(
                        SqlScript.single(text),
                        arguments.stream().map(BoundSql::sql).toList()),
                bindingsOf(arguments));
    }

    /** What stands for an argument of a user. */
    static BoundSql argument(@Nullable Object argument) {
        if (argument == null) {
            return of("NULL");
        } else if (argument instanceof Optional<?> optional) {
            return argument(optional.orElse(null));
        } else if (argument instanceof Expr expression) {
            return of("(", expression.sql(), ")");
        } else if (argument instanceof JavaFunction function) {
            return function.name();
        } else if (argument instanceof Table) {
            throw new TableException("a table cannot be used in an expression; join it, or pass it to Tables.sql");
        }
        Parameter value = Parameter.of(argument);
        return new BoundSql(value.sql(), List.of(value));
    }

    private static List<Binding> bindingsOf(List<BoundSql> fragments) {
        return fragments.stream()
                .flatMap(fragment -> fragment.bindings.stream())
                .distinct()
                .toList();
    }

    /** This query over tables by their names. */
    Relation.Select over(Map<String, Relation> tables, ColumnUse columnUse) {
        Map<String, Relation> inputs = new HashMap<>(tables);
        inputs.replaceAll(
                (name, input) -> selectsIn(input, Collections.newSetFromMap(new IdentityHashMap<>())) < MOST_SELECTS
                        ? input
                        : new Relation.EachPartition("SELECT * FROM input", input));
        return new Relation.Select(sql, inputs, bindings, columnUse);
    }

    /** Those that are planned at once: what a query on each partition reads is planned by itself. */
    private static int selectsIn(Relation relation, Set<Relation> seen) {
        if (relation instanceof Relation.Select select && seen.add(select)) {
            select.tables().values().forEach(input -> selectsIn(input, seen));
        }
        return seen.size();
    }
}
