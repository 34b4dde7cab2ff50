package io.akkord.table.internal.lakewrite;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.write.WriteOptions.Condition;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands for all arguments of a condition whose subqueries read Delta tables. They may read the table that is changed, so each
 * attempt of a write runs them after it has chosen its version. It never leaves the program.
 *
 * @param tables the locations of the tables that they read
 */
public record Subqueries(List<String> tables, Supplier<@Nullable Object[]> arguments) {

    private record Pending(List<String> tables, Supplier<Condition> condition) implements Binding {
        @Override
        public void bind(Workspace workspace) {
            throw new IllegalStateException("the subqueries of a condition have not run");
        }
    }

    /** Returns a condition that must be {@linkplain #run run} before it is used. */
    public Condition pending(String sql, Function<@Nullable Object[], Condition> binding) {
        return new Condition(sql, List.of(new Pending(tables, () -> binding.apply(arguments.get()))));
    }

    public static Condition run(Condition condition) {
        return pendingIn(condition)
                .findFirst()
                .map(pending -> pending.condition.get())
                .orElse(condition);
    }

    public static Stream<String> tablesOf(Condition condition) {
        return pendingIn(condition).flatMap(pending -> pending.tables.stream());
    }

    private static Stream<Pending> pendingIn(Condition condition) {
        return condition.bindings().stream().filter(Pending.class::isInstance).map(Pending.class::cast);
    }
}
