package io.akkord.table;

import io.akkord.table.engine.Binding;
import io.akkord.table.query.Relation;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.Parameter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A piece of SQL, with the values and functions that it names. */
record Fragment(String sql, List<Binding> bindings) {

    /** Pieces one after the other: fragments, and texts and numbers of the library, which are taken as SQL. */
    static Fragment of(Object... pieces) {
        return join(
                "",
                Stream.of(pieces)
                        .map(piece -> piece instanceof Fragment fragment
                                ? fragment
                                : new Fragment(piece.toString(), List.of()))
                        .toList());
    }

    static <T> Fragment list(Collection<T> elements, Function<T, Fragment> written) {
        return join(", ", elements.stream().map(written).toList());
    }

    static Fragment join(String separator, List<Fragment> fragments) {
        return new Fragment(
                fragments.stream().map(Fragment::sql).collect(Collectors.joining(separator)), bindingsOf(fragments));
    }

    /** A user's text with its placeholders filled. */
    static Fragment filled(String text, List<Fragment> arguments) {
        return new Fragment(
                SqlText.fill(
                        SqlText.single(text),
                        arguments.stream().map(Fragment::sql).toList()),
                bindingsOf(arguments));
    }

    /** What stands for an argument of a user. */
    static Fragment argument(@Nullable Object argument) {
        if (argument == null) {
            return of("NULL");
        } else if (argument instanceof Optional<?> optional) {
            return argument(optional.orElse(null));
        } else if (argument instanceof Expr expression) {
            return of("(", expression.sql(), ")");
        } else if (argument instanceof JavaFunction function) {
            return function.name();
        } else if (argument instanceof Table) {
            throw new TableException("a table cannot stand in an expression; join it, or give it to Tables.sql");
        }
        Parameter value = Parameter.of(argument);
        return new Fragment(value.sql(), List.of(value));
    }

    private static List<Binding> bindingsOf(List<Fragment> fragments) {
        return fragments.stream()
                .flatMap(fragment -> fragment.bindings.stream())
                .distinct()
                .toList();
    }

    /** This query over tables by their names. */
    Relation.Select over(Map<String, Relation> tables) {
        return new Relation.Select(sql, Map.copyOf(tables), bindings);
    }
}
