package io.akkord.table.internal.lakewrite;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.function.MacroBinding;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** Hides the engine's clock functions behind macros, because several queries of a write evaluate its condition and must agree. */
public record FixedClock(long millis) implements Binding {
    private static final List<String> RANDOM = List.of("random", "uuid", "uuidv4", "uuidv7", "gen_random_uuid");

    /** Returns a condition that means the same whenever it is evaluated. */
    public Condition applyTo(Condition condition) {
        // The bindings have the macros that the condition calls, also through other macros.
        List<SqlTokens> texts = Stream.concat(
                        Stream.of(condition.sql()),
                        condition.bindings().stream()
                                .flatMap(binding -> binding instanceof MacroBinding macro
                                        ? Stream.of(macro.definition())
                                        : Stream.empty()))
                .map(SqlTokens::new)
                .toList();
        for (String function : RANDOM) {
            if (texts.stream().anyMatch(text -> text.mayCall(function))) {
                throw new TableException("A condition that selects the rows to remove cannot call " + function
                        + "(), not even in a macro; use a hash of their key instead");
            }
        }
        return new Condition(
                condition.sql(),
                Stream.concat(condition.bindings().stream(), Stream.of(this)).toList());
    }

    @Override
    public void bind(Workspace workspace) throws SQLException {
        String now = "make_timestamptz(" + millis * 1000 + "::BIGINT)";
        define(workspace, now, "now", "get_current_timestamp", "transaction_timestamp");
        define(workspace, now + "::DATE", "current_date", "today");
        define(workspace, now + "::TIMESTAMP", "current_localtimestamp");
        define(workspace, now + "::TIMESTAMP::TIME", "current_localtime");
        define(workspace, now + "::TIMETZ", "get_current_time");
    }

    private static void define(Workspace workspace, String value, String... functions) throws SQLException {
        for (String function : functions) {
            workspace.execute("CREATE OR REPLACE TEMP MACRO " + function + "() AS " + value);
        }
    }
}
